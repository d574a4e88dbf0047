package dev.stationmaster.desktop.feature.topics;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.gateway.contract.TopicTree;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.geometry.Pos;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/// The topic tree as a table of row numbers, whose content is the model's window.
final class TopicTreeTable {
    private static final double INDENT = 14;
    private static final int INDENTS_MAX = 12;
    private static final double DISCLOSURE = 16;
    private static final int ROWS_ABOVE_SELECTION = 4;

    private final TopicsModel model;
    private final Clock clock;
    private final Runnable onSelection;
    private final RowNumbers numbers = new RowNumbers();
    private final DataTable<Integer> table = (DataTable<Integer>) Tables.<Integer>table("topics");
    private TopicsModel.@Nullable Window window;
    private long shownAtMillis;
    private boolean isUpdating;
    private boolean isViewportDue;

    /// Whether the user has selected a row that is not loaded yet.
    private boolean isSelectionPending;

    /// Whether to scroll to the selection once its row is known, or to the top if it has none.
    private boolean revealsSelection = true;

    /// The table scrolls inexactly until it has been laid out, so the first scroll is repeated.
    private boolean isLaidOut;

    TopicTreeTable(Lifetime life, TopicsModel model, Runnable onSelection, Clock clock) {
        this.model = model;
        this.onSelection = onSelection;
        this.clock = clock;
        table.setItems(numbers);
        table.getStyleClass().add("tight");
        table.setLoaded(() -> window != null && window.tree().rows().size() == numbers.size());
        addColumns();
        table.setRowFactory(_ -> new TreeRow());
        table.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        life.follow(table.getSelectionModel().selectedIndexProperty(), _ -> onSelected());
    }

    TableView<Integer> node() {
        return table;
    }

    /// Empty if there is no selection, or its row is not loaded.
    Optional<TopicTree.Row> selectedRow() {
        return row(table.getSelectionModel().getSelectedIndex());
    }

    void onFilterChanged() {
        revealsSelection = true;
        table.scrollTo(0);
    }

    void show(TopicsModel.Window next) {
        TopicsModel.Window previous = window;
        long previousMillis = shownAtMillis;
        window = next;
        shownAtMillis = clock.millis();
        isUpdating = true;
        numbers.resize(next.tree().rowCount());
        if (!isSelectionPending) {
            restoreSelection(next);
        }
        isUpdating = false;
        table.redraw(index -> previous == null
                || !content(previous, index, previousMillis).equals(content(next, index, shownAtMillis)));
        if (isSelectionPending) {
            onSelected();
        }
    }

    private static Optional<List<Object>> content(TopicsModel.Window window, int index, long nowMillis) {
        return window.row(index).map(row -> List.of(row, age(row, nowMillis)));
    }

    private static String age(TopicTree.Row row, long nowMillis) {
        return row.value() == null ? "" : TopicText.age(row.value(), nowMillis);
    }

    /// Rows move when topics come and go above them.
    private void restoreSelection(TopicsModel.Window next) {
        int index = model.selected().flatMap(next::indexOf).orElse(-1);
        if (index < 0) {
            table.getSelectionModel().clearSelection();
        } else if (index != table.getSelectionModel().getSelectedIndex()) {
            table.getSelectionModel().clearAndSelect(index);
        }
        if (revealsSelection && !next.tree().coverage().loading() && model.isCurrent(next)) {
            revealsSelection = false;
            scrollToSelection();
        }
    }

    private void scrollToSelection() {
        table.scrollTo(Math.max(0, table.getSelectionModel().getSelectedIndex() - ROWS_ABOVE_SELECTION));
    }

    private void onSelected() {
        if (isUpdating) {
            return;
        }
        Optional<TopicTree.Row> row = selectedRow();
        isSelectionPending = row.isEmpty() && !table.getSelectionModel().isEmpty();
        row.ifPresent(selected -> {
            revealsSelection = false;
            model.select(selected.path());
            onSelection.run();
        });
    }

    private Optional<TopicTree.Row> row(int index) {
        return window == null ? Optional.empty() : window.row(index);
    }

    private void addColumns() {
        TableColumn<Integer, Integer> topics =
                figure("topics", row -> row.topicsBelow() == 0 ? "" : Figures.count(row.topicsBelow()));
        TableColumn<Integer, Integer> retained = column("retained", 70, TopicTreeTable::drawRetained, "figure");
        TableColumn<Integer, Integer> rate = figure("rate", row -> Figures.rate(row.perSecond()));
        TableColumn<Integer, Integer> age = figure("age", row -> age(row, clock.millis()));
        table.getColumns()
                .setAll(List.of(
                        column("topic", 180, this::drawName, "mono", Tables.NAME),
                        topics,
                        column("value", 200, (cell, row) -> cell.setText(preview(row)), "mono"),
                        age,
                        rate,
                        retained));
        Tables.makeRoom(table, List.of(retained, age, rate, topics));
    }

    private TableColumn<Integer, Integer> figure(String name, Function<TopicTree.Row, String> text) {
        return column(name, 60, (cell, row) -> cell.setText(text.apply(row)), "figure");
    }

    private TableColumn<Integer, Integer> column(
            String name, double width, BiConsumer<TableCell<Integer, Integer>, TopicTree.Row> draw, String... styles) {
        return Tables.column(
                t("topics.column." + name),
                width,
                (cell, index) -> row(index).ifPresent(row -> draw.accept(cell, row)),
                styles);
    }

    private static String preview(TopicTree.Row row) {
        if (row.value() == null) {
            return row.topic() ? Figures.UNKNOWN : "";
        }
        return TopicText.preview(row.value());
    }

    private static void drawRetained(TableCell<Integer, Integer> cell, TopicTree.Row row) {
        if (row.retainedBelow() > 0) {
            cell.setText(Figures.count(row.retainedBelow() + (row.retained() ? 1 : 0)));
        } else if (row.retained()) {
            cell.setGraphic(Labels.pill(t("topics.retained.mark"), "accent"));
        }
    }

    private void drawName(TableCell<Integer, Integer> cell, TopicTree.Row row) {
        String name = row.path().substring(row.path().lastIndexOf('/') + 1);
        long depth = row.path().chars().filter(c -> c == '/').count();
        HBox indent = new HBox();
        indent.setAlignment(Pos.CENTER_RIGHT);
        indent.setMinWidth(Math.min(depth, INDENTS_MAX) * INDENT + DISCLOSURE);
        indent.setPrefSize(indent.getMinWidth(), Tables.ROW - 4);
        if (row.topicsBelow() > 0) {
            indent.getChildren()
                    .add(new Icon(row.expanded() ? Glyph.CHEVRON_DOWN : Glyph.CHEVRON_RIGHT, 12, "tone-muted"));
            // On press, because a refresh may replace the node before the button is released.
            indent.setOnMousePressed(event -> {
                if (event.isPrimaryButtonDown() && event.getClickCount() != 2) {
                    setExpanded(row, !row.expanded());
                }
            });
        }
        cell.setGraphic(indent);
        cell.setText(name.isEmpty() ? t("topics.level.empty") : name);
        String state = row.topicsBelow() == 0 ? "leaf" : row.expanded() ? "expanded" : "collapsed";
        cell.setAccessibleText(t("topics.row." + state, VisibleText.line(row.path())));
    }

    private void onKey(KeyEvent event) {
        TopicTree.Row row = selectedRow().orElse(null);
        if (row == null || event.isAltDown() || event.isShortcutDown()) {
            return;
        }
        switch (event.getCode()) {
            case RIGHT -> setExpanded(row, true);
            case ENTER, SPACE -> setExpanded(row, !row.expanded());
            case LEFT -> collapseOrGoUp(row);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void setExpanded(TopicTree.Row row, boolean isExpanded) {
        if (row.topicsBelow() > 0) {
            model.setExpanded(row.path(), isExpanded);
        }
    }

    private void collapseOrGoUp(TopicTree.Row row) {
        int slash = row.path().lastIndexOf('/');
        if (row.expanded()) {
            model.setExpanded(row.path(), false);
        } else if (slash >= 0) {
            revealsSelection = true;
            model.selectAndLocate(row.path().substring(0, slash));
            onSelection.run();
        }
    }

    /// After the layout that has reused a row.
    private void reportViewportLater() {
        if (isViewportDue) {
            return;
        }
        isViewportDue = true;
        Platform.runLater(() -> {
            isViewportDue = false;
            if (table.lookup(".virtual-flow") instanceof VirtualFlow<?> flow
                    && flow.getFirstVisibleCell() != null
                    && flow.getLastVisibleCell() != null) {
                model.setViewport(
                        flow.getFirstVisibleCell().getIndex(),
                        flow.getLastVisibleCell().getIndex());
                if (!isLaidOut) {
                    isLaidOut = true;
                    scrollToSelection();
                }
            }
        });
    }

    private final class TreeRow extends TableRow<Integer> {
        TreeRow() {
            setOnMousePressed(event -> {
                if (event.isPrimaryButtonDown() && event.getClickCount() == 2) {
                    row(getIndex()).ifPresent(row -> setExpanded(row, !row.expanded()));
                }
            });
        }

        @Override
        public void updateIndex(int index) {
            if (index != getIndex()) {
                reportViewportLater();
            }
            super.updateIndex(index);
        }
    }
}
