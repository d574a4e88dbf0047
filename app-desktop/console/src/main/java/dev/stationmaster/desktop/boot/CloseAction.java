package dev.stationmaster.desktop.boot;

import dev.stationmaster.metadata.OperatingSystem;

/// What a request to close the window does.
///
/// On macOS, JavaFX reports Quit (Cmd-Q, the Dock, logout) as a request to close each showing window, and does not
/// report a click on the Dock icon. So there the window never hides, and closing it ends the console.
enum CloseAction {
    /// Exits and leaves the cluster running, as Quit in the tray does.
    QUIT,
    /// Keeps or stops the cluster as the user chooses, and exits.
    CLOSE,
    /// As [#CLOSE], but only hides the window if the cluster keeps running.
    CLOSE_TO_TRAY;

    static CloseAction of(OperatingSystem system, boolean isMinimized, boolean hasClusterInTray) {
        if (canHideWindow(system)) {
            return hasClusterInTray ? CLOSE_TO_TRAY : CLOSE;
        }
        // A minimized window has no close button, so this is Quit. A question would hold up a logout.
        return isMinimized ? QUIT : CLOSE;
    }

    static boolean canHideWindow(OperatingSystem system) {
        return system != OperatingSystem.MACOS;
    }
}
