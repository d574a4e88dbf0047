package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;

/// Tabs as words over a hairline; the chosen one is underlined and its node fills the body.
public final class TabStrip extends FlowPane {
    private final StackPane body;
    private final List<ToggleButton> buttons = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private int selected;

    public TabStrip(StackPane body) {
        this.body = body;
        setPrefWrapLength(240);
        getStyleClass().add("side-tabs");
    }

    public void add(String id, String text, Node node) {
        ToggleButton button = new ToggleButton(text);
        button.setId(id);
        button.getStyleClass().add("side-tab");
        int index = buttons.size();
        button.setOnAction(event -> select(index));
        buttons.add(button);
        nodes.add(node);
        getChildren().add(button);
    }

    /// Hides or shows a tab. If the selected one is hidden, the first is selected.
    public void setShown(int index, boolean isShown) {
        buttons.get(index).setVisible(isShown);
        buttons.get(index).setManaged(isShown);
        if (!isShown && selected == index) {
            select(0);
        }
    }

    public int selected() {
        return selected;
    }

    public void select(int index) {
        selected = index;
        for (int i = 0; i < buttons.size(); i++) {
            buttons.get(i).setSelected(i == index);
        }
        body.getChildren().setAll(nodes.get(index));
    }
}
