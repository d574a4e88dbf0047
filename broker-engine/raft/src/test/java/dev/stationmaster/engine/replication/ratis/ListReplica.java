package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A replica whose state is the list of the values in its entries' headers. Its checkpoint is in memory.
final class ListReplica implements LogReplica {
    record Checkpoint(Position position, List<Long> values) {
        static final Checkpoint NONE = new Checkpoint(Position.NONE, List.of());
    }

    volatile Checkpoint durable;
    volatile String failure = "";
    volatile boolean needsSnapshot;

    private final List<Long> values;
    private volatile Position applied;

    ListReplica(Checkpoint checkpoint) {
        durable = checkpoint;
        values = new ArrayList<>(checkpoint.values());
        applied = checkpoint.position();
    }

    synchronized Checkpoint state() {
        return new Checkpoint(applied, List.copyOf(values));
    }

    @Override
    public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable done) {
        synchronized (this) {
            values.add(header.getLong());
            applied = position;
        }
        done.run();
    }

    @Override
    public synchronized void onIndex(Position position) {
        applied = position;
    }

    @Override
    public synchronized void onCheckpointNeeded() {
        durable = state();
    }

    @Override
    public Position durablePosition() {
        return durable.position();
    }

    @Override
    public Position appliedPosition() {
        return applied;
    }

    @Override
    public void onLogFailed(String reason) {
        failure = reason;
    }

    @Override
    public void onBehindLeaderLog(long firstIndex) {
        needsSnapshot = true;
    }

    @Override
    public void onLeaderReady(long term) {}

    @Override
    public void onLeaderLost() {}

    @Override
    public void onLeaderChanged(int node, long term) {}
}
