package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ClusterView.Placement;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Partitions by nodes: who leads, whose copy is in step, whose is not. Virtual.
final class PartitionGrid {
    private final TableView<Placement> table = Tables.table("partition-grid");
    private final Label nothing = Labels.text("", "faint");
    private final TextField filter = new TextField();
    private final CheckBox onlyProblems = new CheckBox(t("cluster.filter.problems"));
    private final Card card;
    private List<Placement> partitions = List.of();
    private String emptyText = "";
    private List<Integer> nodes = List.of();
    private Set<Integer> silent = Set.of();

    PartitionGrid(Lifetime life, Consumer<String> openStation) {
        filter.setId("partition-filter");
        filter.setPromptText(t("cluster.filter"));
        filter.setAccessibleText(t("cluster.filter"));
        HBox.setHgrow(filter, Priority.ALWAYS);
        onlyProblems.setId("partition-problems");
        onlyProblems.setMinWidth(Region.USE_PREF_SIZE);
        HBox filters = Labels.row(12, filter, onlyProblems);
        filters.setPadding(new Insets(6, 13, 6, 13));
        life.onChange(filter.textProperty(), this::showRows);
        life.onChange(onlyProblems.selectedProperty(), this::showRows);
        card = Card.titled(
                        t("cluster.partitions"),
                        legend(Glyph.STAR, "tone-text", "cluster.copy.LEADER"),
                        legend(Glyph.DOT, "tone-text", "cluster.copy.IN_STEP"),
                        legend(Glyph.HALF, "tone-warn", "cluster.copy.CATCHING_UP"),
                        legend(Glyph.RING, "tone-bad", "cluster.copy.ABSENT"))
                .with(new VBox(filters, table));
        VBox.setVgrow(table, Priority.ALWAYS);
        table.setPlaceholder(nothing);
        table.getStyleClass().add("tight");
        table.setOnMouseClicked(event -> {
            Placement chosen = table.getSelectionModel().getSelectedItem();
            if (chosen != null && event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                openStation.accept(chosen.station());
            }
        });
    }

    Card card() {
        return card;
    }

    /// @param isUnknown whether there is no current reading of the cluster
    void show(ClusterView view, boolean isUnknown) {
        Set<Integer> nowSilent = view.nodes().stream()
                .filter(node -> isUnknown || node.state().equals("unknown"))
                .map(ClusterView.Node::id)
                .collect(Collectors.toSet());
        if (!nowSilent.equals(silent)) {
            silent = nowSilent;
            table.refresh();
        }
        List<Integer> ids = view.nodes().stream().map(ClusterView.Node::id).toList();
        if (!ids.equals(nodes)) {
            nodes = ids;
            columns();
        }
        // A view that names no Raft group is a brief one, or no broker has answered.
        emptyText = view.groups().isEmpty() ? Figures.UNKNOWN : t("cluster.no.partitions");
        partitions = view.partitions();
        showRows();
    }

    boolean hasProblems() {
        return partitions.stream().anyMatch(new PartitionFilter("", true, silent)::matches);
    }

    void showProblems() {
        filter.clear();
        onlyProblems.setSelected(true);
        table.requestFocus();
    }

    void focusFilter() {
        filter.requestFocus();
    }

    private void showRows() {
        nothing.setText(partitions.isEmpty() ? emptyText : t("cluster.filter.none"));
        PartitionFilter wanted = new PartitionFilter(filter.getText(), onlyProblems.isSelected(), silent);
        Tables.update(
                table,
                partitions.stream().filter(wanted::matches).toList(),
                placement -> placement.station() + "/" + placement.partition());
    }

    private void columns() {
        table.getColumns()
                .setAll(List.of(Tables.text(t("cluster.column.partition"), 170, PartitionFilter::label, Tables.NAME)));
        // Short headings leave the names their width.
        boolean isCrowded = nodes.size() > 3;
        for (int node : nodes) {
            String heading = t(isCrowded ? "cluster.node.short" : "cluster.node", node);
            table.getColumns().add(Tables.column(heading, isCrowded ? 44 : 64, (cell, place) -> {
                ClusterModel.Copy copy = ClusterModel.copy(place, node, silent);
                cell.setGraphic(mark(copy));
                cell.setAccessibleText(t("cluster.copy." + copy));
            }));
        }
        TableColumn<Placement, Placement> rate =
                Tables.text(t("cluster.column.in"), 90, place -> Figures.rate(place.inPerSecond()), "figure");
        table.getColumns().add(rate);
        Tables.makeRoom(table, List.of(rate));
    }

    private static @Nullable Node mark(ClusterModel.Copy copy) {
        return switch (copy) {
            case LEADER -> new Icon(Glyph.STAR, 13, "tone-text");
            case IN_STEP -> new Icon(Glyph.DOT, 13, "tone-text");
            case CATCHING_UP -> new Icon(Glyph.HALF, 13, "tone-warn");
            case ABSENT -> new Icon(Glyph.RING, 13, "tone-bad");
            case UNKNOWN -> Labels.text(t("cluster.copy.UNKNOWN"), "faint");
            case NONE -> null;
        };
    }

    private static Node legend(Glyph glyph, String tone, String key) {
        return Labels.row(5, new Icon(glyph, 10, tone), Labels.text(t(key), "key-value"));
    }
}
