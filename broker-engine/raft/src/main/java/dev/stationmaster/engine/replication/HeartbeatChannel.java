package dev.stationmaster.engine.replication;

import java.util.concurrent.CompletableFuture;

/// Carries the merged heartbeats of idle groups between the nodes of a cluster. Thread-safe; no call blocks.
public interface HeartbeatChannel {
    /// Handles the heartbeats of another node. Must not block.
    @FunctionalInterface
    interface Receiver {
        /// @param fromNode authenticated by the channel
        CompletableFuture<byte[]> onHeartbeats(int fromNode, byte[] request);
    }

    /// Whether all nodes accept merged heartbeats.
    boolean isEnabled();

    /// Completes with the result of that node's [Receiver], or fails within seconds.
    CompletableFuture<byte[]> send(int node, byte[] request);

    void register(Receiver receiver);
}
