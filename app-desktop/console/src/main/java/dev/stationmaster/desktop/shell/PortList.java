package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.HPos;
import javafx.geometry.Side;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;

/// The named ports at the right of the status bar: as many as fit whole, and a menu with all of them if some do not.
final class PortList extends Region {
    private static final double GAP = 14;

    private final Consumer<String> copy;
    private final List<Node> entries = new ArrayList<>();
    private final Button all = new Button();
    private List<OpenPorts.Port> ports = List.of();

    /// @param copy receives the number of a port that is chosen in the menu
    PortList(Consumer<String> copy) {
        this.copy = copy;
        setId("status-ports");
        setMinWidth(0);
        setPrefWidth(0);
        all.setId("status-ports-all");
        all.getStyleClass().setAll("status-link");
        all.setGraphic(Labels.text(t("port.all"), "status-all-ports"));
        all.setAccessibleText(t("port.all"));
        all.setOnAction(_ -> menu().show(all, Side.TOP, 0, 0));
    }

    void show(List<OpenPorts.Port> next) {
        if (next.equals(ports)) {
            return;
        }
        ports = next;
        entries.clear();
        next.forEach(port ->
                entries.add(Labels.row(4, Labels.text(port.name()), Labels.text(port.number(), "status-figure"))));
        getChildren().setAll(entries);
        getChildren().add(all);
    }

    private ContextMenu menu() {
        ContextMenu menu = new ContextMenu();
        for (OpenPorts.Port port : ports) {
            MenuItem item = new MenuItem(port.text());
            item.setOnAction(_ -> copy.accept(port.number()));
            menu.getItems().add(item);
        }
        return menu;
    }

    @Override
    protected void layoutChildren() {
        List<Node> shown = new ArrayList<>(entries);
        if (widthOf(shown) > getWidth()) {
            shown.add(all);
            while (!shown.isEmpty() && widthOf(shown) > getWidth()) {
                shown.remove(Math.max(0, shown.size() - 2));
            }
        }
        getChildren().forEach(child -> child.setVisible(shown.contains(child)));
        double x = getWidth() - widthOf(shown);
        for (Node node : shown) {
            double width = snapSizeX(node.prefWidth(-1));
            layoutInArea(node, x, 0, width, getHeight(), 0, HPos.LEFT, VPos.CENTER);
            x += width + GAP;
        }
    }

    private double widthOf(List<Node> nodes) {
        return nodes.stream()
                        .mapToDouble(node -> snapSizeX(node.prefWidth(-1)) + GAP)
                        .sum()
                - GAP;
    }
}
