package dev.stationmaster.engine.partition;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// The streams of a group, as its leader reads them. Confined to the group loop.
public interface Partitions {
    Collection<? extends PartitionView> all();

    /// By the stream's name; null when the group has none of that name.
    @Nullable
    PartitionView named(String stream);

    /// Index of the log entry with the stream's last message: who has it has all of them. 0 when none was stored since
    /// this node started.
    long lastEntry(PartitionView stream);

    /// Whether the stream is frozen here, is being copied here, or has moved to another group.
    boolean isMoving(long streamId);

    /// Whether the stream is being copied here.
    boolean isArriving(long streamId);
}
