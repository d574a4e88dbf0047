package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.replication.GroupId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/// Other nodes that only reply to a [ClusterClock], without delay.
///
/// @param clocks by node; empty for one that is unreachable
record PeerClocks(IntFunction<Optional<Instant>> clocks) implements BatchTransport {
    static PeerRpc rpc(IntFunction<Optional<Instant>> clocks) {
        return new PeerRpc(new PeerClocks(clocks));
    }

    @Override
    public CompletableFuture<byte[]> call(int node, String method, byte[] request) {
        return clocks.apply(node)
                .map(now -> CompletableFuture.completedFuture(ClusterClock.reply(GroupClock.nanos(now), true)))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("not connected")));
    }

    @Override
    public boolean sendBatch(int node, Batch batch) {
        return false;
    }

    @Override
    public boolean sendRequest(int node, GroupId group, GroupRequest request) {
        return false;
    }
}
