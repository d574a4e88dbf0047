package dev.stationmaster.desktop.tray;

/// The state of the local cluster, as the tray icon shows it.
public enum TrayState {
    /// No current reading: the cluster may or may not be running.
    UNKNOWN,
    STOPPED,
    STARTING,
    STOPPING,
    HEALTHY,
    DEGRADED,
    /// The gateway responds, but no node runs.
    DOWN;

    public boolean canStart() {
        return this == STOPPED;
    }

    public boolean canStop() {
        return this != STOPPED && this != STARTING && this != STOPPING;
    }
}
