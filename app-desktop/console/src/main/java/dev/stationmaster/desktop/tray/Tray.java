package dev.stationmaster.desktop.tray;

/// The icon as [TrayModel] uses it.
public interface Tray {
    void show(TrayState state);

    /// Raises a desktop notification.
    void warn(String text);
}
