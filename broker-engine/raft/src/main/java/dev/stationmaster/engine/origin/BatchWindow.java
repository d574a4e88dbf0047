package dev.stationmaster.engine.origin;

import dev.stationmaster.engine.replication.GroupId;

/// When an [Origin] may send another batch: the more are in flight, the more bytes must be waiting. It uses no timer,
/// so a command is delayed only while an earlier batch is in flight. Immutable.
final class BatchWindow {
    private static final int IN_FLIGHT_MAX = 16;
    private static final int LARGE_BYTES = 64 * 1024;

    /// With a log on this node there is no round trip to overlap, and a second batch of less than a disk block costs
    /// more in fsyncs and thread wake-ups than it saves.
    private static final int LOCAL_SECOND_BYTES = 4 * 1024;

    /// From this many bytes in flight, the next batch must match them. A log entry costs about as much CPU time as
    /// hundreds of small messages, and a small batch would take an fsync that the following commands then miss.
    private static final int MATCHED_BYTES_MIN = 16 * 1024;

    private static final int LOCAL_MATCHED_BYTES_MAX = 256 * 1024;
    private static final int SMALL_BATCH_BYTES = 480 * 1024;

    /// Nearly the largest entry, because each costs a round trip to other nodes. Six fit into a log file of Ratis.
    private static final int LARGE_BATCH_BYTES = 680 * 1024;

    private final int secondBytes;
    private final int matchedBytesMax;
    private final int batchBytes;

    BatchWindow(GroupId group, int node) {
        boolean isLocal = group.isOnlyOn(node);
        this.secondBytes = isLocal ? LOCAL_SECOND_BYTES : 1;
        this.matchedBytesMax = isLocal ? LOCAL_MATCHED_BYTES_MAX : LARGE_BATCH_BYTES;
        this.batchBytes = isLocal ? SMALL_BATCH_BYTES : LARGE_BATCH_BYTES;
    }

    /// The size at which a batch is closed. A full one is an entry by itself, and is not copied together with others.
    ///
    /// @param hasUpload whether a large message is in flight, which others can pass only between batches
    int batchBytes(boolean hasUpload) {
        return hasUpload ? SMALL_BATCH_BYTES : batchBytes;
    }

    /// The waiting bytes that the next batch requires; [Long#MAX_VALUE] while the window is full.
    long bytesRequired(int batchesInFlight, long bytesInFlight) {
        long byCount = switch (batchesInFlight) {
            case 0 -> 1;
            case 1 -> secondBytes;
            default -> batchesInFlight < IN_FLIGHT_MAX ? LARGE_BYTES : Long.MAX_VALUE;
        };
        return bytesInFlight < MATCHED_BYTES_MIN
                ? byCount
                : Math.max(byCount, Math.min(bytesInFlight, matchedBytesMax));
    }
}
