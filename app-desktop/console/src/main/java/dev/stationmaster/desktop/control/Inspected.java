package dev.stationmaster.desktop.control;

import javafx.scene.Node;
import javafx.scene.control.SplitPane;

/// A list, and beside it the inspector of what is chosen there. The inspector can be hidden and comes back as wide as
/// it
/// was.
public final class Inspected extends SplitPane {
    private final Node inspector;
    private double position;

    /// @param position part of the width that the list has
    public Inspected(Node list, Node inspector, double position) {
        super(list, inspector);
        this.inspector = inspector;
        this.position = position;
        getStyleClass().add("plain-split");
        setDividerPositions(position);
        setResizableWithParent(inspector, false);
    }

    public boolean isInspecting() {
        return getItems().contains(inspector);
    }

    public void inspect(boolean on) {
        if (on == isInspecting()) {
            return;
        }
        if (on) {
            getItems().add(inspector);
            setDividerPositions(position);
        } else {
            position = getDividerPositions()[0];
            getItems().remove(inspector);
        }
    }
}
