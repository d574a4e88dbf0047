package dev.stationmaster.engine.simulation;

import java.util.Arrays;

/// Carries messages between brokers and clients, and loses, delays, reorders and partitions them. It guarantees less
/// than TCP does: any single message may be lost or overtaken.
final class SimulatedNetwork {
    /// The address of all clients. No partition cuts them off.
    static final int CLIENTS = 0;

    private final Timeline timeline;
    private final boolean[][] blocked;
    private final long[][] lastArrival;
    private int faultsPerThousand;

    SimulatedNetwork(Timeline timeline, int nodes) {
        this.timeline = timeline;
        this.blocked = new boolean[nodes + 1][nodes + 1];
        this.lastArrival = new long[nodes + 1][nodes + 1];
    }

    /// Sets how many of 1,000 messages are lost; as many again are delayed.
    void setFaultRate(int perThousand) {
        faultsPerThousand = perThousand;
    }

    /// Drops all messages in this direction.
    void block(int from, int to) {
        blocked[from][to] = true;
    }

    boolean isBlocked(int from, int to) {
        return blocked[from][to];
    }

    void healPartitions() {
        for (boolean[] row : blocked) {
            Arrays.fill(row, false);
        }
    }

    void send(int from, int to, Runnable arrival) {
        if (blocked[from][to]) {
            timeline.count(FaultKind.DROPPED_BY_PARTITION);
            return;
        }
        int roll = timeline.random.nextInt(1000);
        if (roll < faultsPerThousand) {
            timeline.count(FaultKind.MESSAGE_LOST);
            return;
        }
        long now = timeline.now();
        long at = Math.max(lastArrival[from][to], now + timeline.random.nextLong(100_000, 2_000_000));
        if (roll >= 2 * faultsPerThousand) {
            lastArrival[from][to] = at;
            timeline.after(at - now, arrival);
            return;
        }
        timeline.count(FaultKind.MESSAGE_DELAYED);
        timeline.after(at - now + timeline.millis(1, timeline.oneIn(4) ? 1500 : 50), () -> {
            if (lastArrival[from][to] > at && lastArrival[from][to] < timeline.now()) {
                timeline.count(FaultKind.MESSAGE_REORDERED);
            }
            arrival.run();
        });
    }
}
