package dev.stationmaster.desktop.shell;

import javafx.scene.Node;

/// A screen without a head of its own, shown below the head and tabs of another.
public interface TabScreen extends Screen {
    /// Its controls, for the end of the row of tabs.
    Node tools();
}
