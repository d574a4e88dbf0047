package dev.stationmaster.desktop.map;

/// The latest layout of a map. It outlives the screen, so that the map looks the same when the user returns.
public final class LayoutMemory {
    private MapLayout layout = MapLayout.EMPTY;

    MapLayout get() {
        return layout;
    }

    void set(MapLayout next) {
        layout = next;
    }
}
