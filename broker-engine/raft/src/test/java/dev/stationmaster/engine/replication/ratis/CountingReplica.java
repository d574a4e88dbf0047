package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.Payloads;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/// A replica that applies each entry at once and only counts them.
class CountingReplica implements LogReplica {
    final AtomicInteger entries = new AtomicInteger();
    volatile Position durable = Position.NONE;
    private volatile Position applied = Position.NONE;

    @Override
    public Position durablePosition() {
        return durable;
    }

    @Override
    public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable done) {
        applied = position;
        entries.incrementAndGet();
        done.run();
    }

    @Override
    public void onIndex(Position position) {
        applied = position;
    }

    @Override
    public void onLeaderReady(long term) {}

    @Override
    public void onLeaderLost() {}

    @Override
    public void onLeaderChanged(int node, long term) {}

    @Override
    public Position appliedPosition() {
        return applied;
    }

    @Override
    public void onLogFailed(String reason) {}

    @Override
    public void onBehindLeaderLog(long firstIndex) {}
}
