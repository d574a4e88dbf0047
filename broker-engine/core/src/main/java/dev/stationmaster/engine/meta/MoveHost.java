package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// What moves need of the node. Thread-safe; nothing blocks, and callbacks must not block either.
public interface MoveHost {
    /// Proposes through this node's origin.
    void propose(GroupId group, PartitionCommand command, OutcomeHandler handler);

    void proposeMeta(byte[] command, OutcomeHandler handler);

    /// Sends a replica request to the node that leads the group.
    CompletableFuture<byte[]> askLeader(GroupId group, byte[] request);

    void schedule(long delayNanos, Runnable task);

    /// Monotonic.
    long nanos();

    static MoveHost of(GroupHost groups) {
        return new MoveHost() {
            @Override
            public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {
                groups.propose(group, command, handler);
            }

            @Override
            public void proposeMeta(byte[] command, OutcomeHandler handler) {
                groups.proposeRaw(GroupId.META, command, handler);
            }

            @Override
            public CompletableFuture<byte[]> askLeader(GroupId group, byte[] request) {
                int leader = groups.groups().contains(group) ? groups.leader(group) : 0;
                return leader == 0
                        ? CompletableFuture.failedFuture(new IOException("group " + group + " has no leader"))
                        : groups.askReplica(group, leader, request);
            }

            @Override
            public void schedule(long delayNanos, Runnable task) {
                CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS)
                        .execute(task);
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }
        };
    }
}
