package dev.stationmaster.desktop.cluster;

/// What binding a port says of it.
public enum PortState {
    FREE,
    TAKEN,
    /// Refused by the system though no program holds it, as in a port range that Windows keeps for itself.
    RESERVED
}
