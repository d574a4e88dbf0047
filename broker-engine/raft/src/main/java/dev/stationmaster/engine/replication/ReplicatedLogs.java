package dev.stationmaster.engine.replication;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The replicated logs of one node. Thread-safe.
public interface ReplicatedLogs extends AutoCloseable {
    /// Asks another node which disk it runs on.
    @FunctionalInterface
    interface DiskIds {
        DiskIds UNKNOWN = node -> CompletableFuture.failedFuture(new IOException("node " + node + " is not connected"));

        CompletableFuture<String> of(int node);
    }

    /// Lets the leaders on this node add members whose disk was replaced. Call before [#start].
    default void lookUpDisksWith(DiskIds lookup) {}

    /// Lets idle groups share their heartbeats. Call before [#start].
    default void mergeHeartbeatsOver(HeartbeatChannel channel) {}

    /// Lets the logs' periodic checks run less often while the node is idle. Call before [#start].
    default void backOffWhileIdle(IdleDetector detector) {}

    /// Sets the cluster's nodes, where they differ from those of the node's configuration. Before or after [#start].
    default void setNodes(List<NodeConfig.Member> nodes) {}

    /// Binds the cluster port and gets ready to open logs.
    void start();

    /// Opens this node's replica of a group; committed entries past the replica's durable position are handed to it.
    ///
    /// @param members numbers of the nodes that hold a replica, this one included
    /// @throws LogGapException if the log starts after the replica's durable position
    ReplicatedLog open(GroupId group, List<Integer> members, LogReplica replica);

    /// Closes one group's log, if it is open, so that it can be opened again.
    void close(GroupId group);

    /// The index before the first entry that the group's log has on disk, open or not; -1 if it has none. A snapshot
    /// must not be older than that.
    default long indexBeforeLog(GroupId group) {
        return -1;
    }

    /// The committed membership of a group, opaque to the caller. It travels with a snapshot.
    default byte[] membership(GroupId group) {
        return new byte[0];
    }

    /// Takes the [#membership] of another replica, unless this one knows a newer one. The group's log must be closed.
    default void adoptMembership(GroupId group, byte[] membership) {}

    /// How often logs were flushed to disk by this node itself since its start; what a library flushes is not counted.
    default long flushes() {
        return 0;
    }

    /// Threads of the logs that must not end.
    default List<Worker> workers() {
        return List.of();
    }

    /// Closes all.
    @Override
    void close();
}
