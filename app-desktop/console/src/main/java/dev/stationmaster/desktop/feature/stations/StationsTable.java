package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.feature.stations.StationLine.Heading;
import dev.stationmaster.desktop.feature.stations.StationLine.Station;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import org.jspecify.annotations.Nullable;

/// The table of stations, with its sections, favorites and selection.
///
/// Only the rows of the table can be selected. A station that a filter or a collapsed section hides is not a row, and
/// a heading stands for no station.
final class StationsTable {
    private static final PseudoClass HEADING = PseudoClass.getPseudoClass("heading");
    private static final double MARK_WIDTH = 30;

    private final DataTable<StationLine> table = (DataTable<StationLine>) Tables.<StationLine>table("stations-table");
    private final ReadOnlyObjectWrapper<List<Row>> selection = new ReadOnlyObjectWrapper<>(List.of());
    private final StationsModel model;
    private final StationLayout layout;
    private final Consumer<String> open;
    private List<Row> rows = List.of();
    private Map<StationLine, Row> lines = Map.of();

    StationsTable(Lifetime life, StationsModel model, StationLayout layout, Consumer<String> open) {
        this.model = model;
        this.layout = layout;
        this.open = open;
        TableColumn<StationLine, StationLine> mark = Tables.column("", MARK_WIDTH, this::drawMark, "mark-column");
        mark.setMaxWidth(MARK_WIDTH);
        List<TableColumn<StationLine, StationLine>> columns = new StationColumns(line -> lines.get(line)).all();
        table.getColumns().add(mark);
        table.getColumns().addAll(columns);
        Tables.makeRoom(table, StationColumns.leaving(columns));
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.setSortPolicy(sorted -> {
            model.sortBy(StationColumns.order(sorted));
            return true;
        });
        table.setRowFactory(_ -> new LineRow());
        table.setOwnMenuItems(this::menuItems);
        // A filter, because the table takes the arrow keys.
        table.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        life.onChange(table.getSelectionModel().getSelectedItems(), this::readSelection);
    }

    DataTable<StationLine> node() {
        return table;
    }

    /// The selected stations in the order of the table, each once.
    ObservableValue<List<Row>> selection() {
        return selection.getReadOnlyProperty();
    }

    /// @param next filtered and sorted
    void show(List<Row> next) {
        rows = next;
        arrange();
    }

    void groupBy(StationGrouping grouping) {
        layout.groupBy(grouping);
        arrange();
    }

    void collapseAll() {
        layout.collapse(lines.keySet().stream().map(StationLine::section).toList());
        arrange();
    }

    void expandAll() {
        layout.expandAll();
        arrange();
    }

    private void arrange() {
        Map<StationLine, Row> before = lines;
        lines = layout.arrange(rows, model.order());
        Tables.updateMany(table, List.copyOf(lines.keySet()), StationLine::key);
        table.redraw(line -> !Objects.equals(before.get(line), lines.get(line)));
        readSelection();
    }

    private void readSelection() {
        Map<String, Row> selected = new LinkedHashMap<>();
        for (StationLine line : table.getSelectionModel().getSelectedItems()) {
            Row row = line instanceof Station ? lines.get(line) : null;
            if (row != null) {
                selected.put(row.name(), row);
            }
        }
        selection.set(List.copyOf(selected.values()));
    }

    private List<String> selectedNames() {
        return selection.get().stream().map(Row::name).toList();
    }

    private void toggleFavorites(List<String> names) {
        layout.toggleFavorites(names);
        arrange();
    }

    /// The rows move, so the view follows them.
    private void toggleSelectedFavorites() {
        toggleFavorites(selectedNames());
        table.getSelectionModel().getSelectedIndices().stream()
                .findFirst()
                .ifPresent(first -> table.scrollTo(Math.max(0, first - 1)));
    }

    private void setExpanded(String section, boolean isExpanded) {
        if (isExpanded) {
            layout.expand(section);
        } else {
            layout.collapse(List.of(section));
        }
        arrange();
    }

    private void activate(StationLine line) {
        switch (line) {
            case Heading heading -> setExpanded(heading.section(), !heading.isExpanded());
            case Station station -> open.accept(station.name());
        }
    }

    /// Expands the section first, so that the user sees what is selected.
    private void selectSection(String section) {
        setExpanded(section, true);
        int[] indices = IntStream.range(0, table.getItems().size())
                .filter(i -> table.getItems().get(i).section().equals(section))
                .toArray();
        table.getSelectionModel().clearSelection();
        if (indices.length > 1) {
            // The first is the heading.
            table.getSelectionModel().selectRange(indices[1], indices[indices.length - 1] + 1);
        }
    }

    private void collapseFrom(StationLine line) {
        setExpanded(line.section(), false);
        Tables.select(table, line.section(), StationLine::key);
        if (line instanceof Station) {
            table.scrollTo(table.getSelectionModel().getSelectedIndex());
        }
    }

    private void onKey(KeyEvent event) {
        StationLine line = table.getFocusModel().getFocusedItem();
        if (line == null || event.isAltDown() || event.isShiftDown()) {
            return;
        }
        KeyCode key = event.getCode();
        boolean isGrouped = layout.grouping() != StationGrouping.NONE;
        if (event.isShortcutDown()) {
            if (key != KeyCode.D) {
                return;
            }
            toggleSelectedFavorites();
        } else if (key == KeyCode.ENTER) {
            activate(line);
        } else if (key == KeyCode.LEFT && isGrouped) {
            collapseFrom(line);
        } else if (key == KeyCode.RIGHT && line instanceof Heading) {
            setExpanded(line.section(), true);
        } else if (key == KeyCode.SPACE && line instanceof Heading) {
            selectSection(line.section());
        } else {
            return;
        }
        event.consume();
    }

    private List<MenuItem> menuItems() {
        List<MenuItem> items = new ArrayList<>();
        List<String> names = selectedNames();
        if (!names.isEmpty()) {
            String key = layout.areFavorites(names) ? "stations.favorite.remove" : "stations.favorite.add";
            items.add(item("stations-favorite", t(key), this::toggleSelectedFavorites));
        }
        if (table.getSelectionModel().getSelectedItem() instanceof Heading heading) {
            items.add(item(
                    "stations-select-section",
                    t("stations.section.select", heading.title()),
                    () -> selectSection(heading.section())));
        }
        if (!items.isEmpty()) {
            items.add(new SeparatorMenuItem());
        }
        return items;
    }

    private static MenuItem item(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setId(id);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    private void drawMark(TableCell<StationLine, StationLine> cell, StationLine line) {
        Button button = switch (line) {
            case Heading heading ->
                Labels.iconButton(
                        "stations-section",
                        heading.isExpanded() ? Glyph.CHEVRON_DOWN : Glyph.CHEVRON_RIGHT,
                        t(heading.isExpanded() ? "stations.section.collapse" : "stations.section.expand"),
                        () -> activate(heading));
            case Station station ->
                Labels.iconButton(
                        "stations-star",
                        station.isFavorite() ? Glyph.STAR : Glyph.STAR_OUTLINE,
                        t(station.isFavorite() ? "stations.favorite.remove" : "stations.favorite.add"),
                        () -> toggleFavorites(List.of(station.name())));
        };
        boolean isFavorite = line instanceof Station station && station.isFavorite();
        button.getGraphic().getStyleClass().add(isFavorite ? "tone-warn" : "tone-faint");
        button.getStyleClass().setAll("status-link", "mark-button");
        // The table has keys for both.
        button.setFocusTraversable(false);
        cell.setGraphic(button);
    }

    private final class LineRow extends TableRow<StationLine> {
        LineRow() {
            setOnMouseClicked(event -> {
                if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2 && getItem() != null) {
                    activate(getItem());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable StationLine line, boolean empty) {
            super.updateItem(line, empty);
            pseudoClassStateChanged(HEADING, line instanceof Heading);
        }
    }
}
