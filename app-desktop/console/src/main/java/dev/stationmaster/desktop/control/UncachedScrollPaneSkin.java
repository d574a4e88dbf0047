package dev.stationmaster.desktop.control;

import javafx.scene.control.ScrollPane;
import javafx.scene.control.skin.ScrollPaneSkin;

/// The skin of every scroll pane, including the one inside a text area; `console.css` names it.
///
/// The default skin caches its viewport as a bitmap. That repaints all of the content when any part changes, and
/// JavaFX's image pool keeps the bitmap after its screen was left.
public final class UncachedScrollPaneSkin extends ScrollPaneSkin {
    public UncachedScrollPaneSkin(ScrollPane control) {
        super(control);
        getChildren().forEach(child -> child.setCache(false));
    }
}
