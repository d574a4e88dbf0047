package dev.stationmaster.engine;

/// The size of its stream files at which a node rejects new messages. The supervisor passes it as a system property,
/// which nodes of earlier releases ignore.
public final class DiskLimit {
    public static final String PROPERTY = "stationmaster.disk.limit";

    private DiskLimit() {}

    /// Returns 0 if there is no limit.
    public static long bytes() {
        return Long.getLong(PROPERTY, 0);
    }
}
