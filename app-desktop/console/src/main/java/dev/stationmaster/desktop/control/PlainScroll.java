package dev.stationmaster.desktop.control;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;

/// What is higher than its place, without a frame.
public final class PlainScroll extends ScrollPane {
    public PlainScroll(Node content) {
        super(content);
        setFitToWidth(true);
        getStyleClass().add("plain-scroll");
        skinProperty().subscribe(skin -> {
            // It keeps a picture of all that it shows, and paints all of that anew for each figure that changes.
            Node viewport = skin == null ? null : lookup(".viewport");
            if (viewport != null) {
                viewport.setCache(false);
            }
        });
    }
}
