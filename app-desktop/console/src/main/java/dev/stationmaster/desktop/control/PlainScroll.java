package dev.stationmaster.desktop.control;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;

/// What is higher than its place, without a frame.
public final class PlainScroll extends ScrollPane {
    public PlainScroll(Node content) {
        super(content);
        setFitToWidth(true);
        getStyleClass().add("plain-scroll");
    }
}
