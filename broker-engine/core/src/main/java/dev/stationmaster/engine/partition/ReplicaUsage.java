package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/// What the streams of one or more replicas hold. A replica reports this without its leader.
///
/// @param memoryBytes in streams with memory storage
/// @param fileBytes in all other streams
/// @param reservedMemoryBytes sum of the byte limits of the former
/// @param reservedFileBytes sum of the byte limits of the latter
public record ReplicaUsage(
        long streams,
        long messages,
        long memoryBytes,
        long fileBytes,
        long reservedMemoryBytes,
        long reservedFileBytes) {
    public static final ReplicaUsage NONE = new ReplicaUsage(0, 0, 0, 0, 0, 0);

    /// Asks this node's replica of a data group.
    public static CompletableFuture<ReplicaUsage> ask(GroupHost groups, GroupId group, int node) {
        return groups.askReplica(group, node, new byte[] {RepairProtocol.USAGE}).thenApply(ReplicaUsage::read);
    }

    static ReplicaUsage of(PartitionView partition) {
        long messages = partition.stats().messages();
        long bytes = partition.stats().bytes();
        long reserved = Math.max(0, partition.config().maxBytes());
        return partition.config().storage() == StreamConfig.Storage.MEMORY
                ? new ReplicaUsage(1, messages, bytes, 0, reserved, 0)
                : new ReplicaUsage(1, messages, 0, bytes, 0, reserved);
    }

    public ReplicaUsage plus(ReplicaUsage other) {
        return new ReplicaUsage(
                streams + other.streams,
                messages + other.messages,
                memoryBytes + other.memoryBytes,
                fileBytes + other.fileBytes,
                reservedMemoryBytes + other.reservedMemoryBytes,
                reservedFileBytes + other.reservedFileBytes);
    }

    byte[] toBytes() {
        return ByteBuffer.allocate(6 * Long.BYTES)
                .putLong(streams)
                .putLong(messages)
                .putLong(memoryBytes)
                .putLong(fileBytes)
                .putLong(reservedMemoryBytes)
                .putLong(reservedFileBytes)
                .array();
    }

    private static ReplicaUsage read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new ReplicaUsage(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}
