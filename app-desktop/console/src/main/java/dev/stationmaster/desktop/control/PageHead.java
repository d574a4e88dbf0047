package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TreeItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.BreadCrumbBar;

/// The top of a screen: where we are, its title with marks beside it, its actions at the right.
public final class PageHead extends VBox {
    /// One step of the way here; the last one is the screen itself.
    public record Crumb(String text, Runnable open) {}

    private static final double CRUMB_WIDTH_MAX = 300;

    private final WrappingRow beside = new WrappingRow(10);
    private final HBox actions = Labels.row(10);
    private final Label title;
    private final List<Crumb> crumbs;

    public PageHead(String titleText, List<Crumb> crumbs) {
        this.crumbs = new ArrayList<>(crumbs);
        getStyleClass().add("page-head");
        title = Labels.text(titleText, "page-title");
        title.setId("page-title");
        beside.getChildren().add(title);
        actions.setAlignment(Pos.TOP_RIGHT);
        actions.setMinWidth(Region.USE_PREF_SIZE);
        HBox.setHgrow(beside, Priority.ALWAYS);
        HBox.setMargin(beside, new Insets(2, 0, 0, 0));
        getChildren().addAll(crumbBar(crumbs), new HBox(10, beside, actions));
    }

    public Label title() {
        return title;
    }

    /// Changes the title and the last crumb.
    public void rename(String name) {
        title.setText(VisibleText.line(name));
        if (!crumbs.getLast().text().equals(name)) {
            crumbs.add(new Crumb(name, crumbs.removeLast().open()));
            getChildren().set(0, crumbBar(crumbs));
        }
    }

    /// Puts marks beside the title; those without room go below it.
    public void beside(Node... marks) {
        beside.getChildren().setAll(title);
        beside.getChildren().addAll(marks);
    }

    public void actions(Node... nodes) {
        actions.getChildren().setAll(nodes);
        for (Node node : nodes) {
            if (node instanceof Region action) {
                action.setMinWidth(Region.USE_PREF_SIZE);
            }
        }
    }

    private static BreadCrumbBar<Crumb> crumbBar(List<Crumb> crumbs) {
        BreadCrumbBar<Crumb> bar = new BreadCrumbBar<>();
        bar.setAccessibleText(t("crumbs"));
        bar.getStyleClass().add("crumbs");
        bar.setMinWidth(0);
        bar.setAutoNavigationEnabled(false);
        TreeItem<Crumb> last = BreadCrumbBar.buildTreeModel(crumbs.toArray(Crumb[]::new));
        bar.setCrumbFactory(item -> {
            Button button = new Button(VisibleText.line(item.getValue().text())) {
                @Override
                protected double computePrefWidth(double height) {
                    return Math.min(super.computePrefWidth(height), CRUMB_WIDTH_MAX);
                }
            };
            button.setMnemonicParsing(false);
            button.getStyleClass().add("crumb");
            button.setFocusTraversable(!item.isLeaf());
            if (item.isLeaf()) {
                button.getStyleClass().add(item.getParent() == null ? "crumb-only" : "crumb-here");
            }
            if (item.getParent() != null) {
                button.setGraphic(Labels.text("›", "crumb-arrow"));
            }
            return button;
        });
        bar.setOnCrumbAction(event -> event.getSelectedCrumb().getValue().open().run());
        bar.setSelectedCrumb(last);
        return bar;
    }
}
