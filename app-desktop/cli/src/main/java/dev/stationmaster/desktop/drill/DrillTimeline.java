package dev.stationmaster.desktop.drill;

import static dev.stationmaster.desktop.drill.DrillReport.SAMPLE_MILLIS;

import java.util.ArrayList;
import java.util.List;

/// When a drill's messages were acknowledged and delivered, and which node answered as their leader. Thread-safe.
final class DrillTimeline {
    /// @param lastSeenMillis when the previous leader last answered
    record LeaderChange(int from, int to, long lastSeenMillis, long atMillis) {}

    private final long startMillis;
    private final List<Long> acks = new ArrayList<>();
    private final List<Long> deliveries = new ArrayList<>();
    private final List<Long> firstDeliveries = new ArrayList<>();
    private final List<LeaderChange> changes = new ArrayList<>();
    private int leader;
    private long leaderSeenMillis;

    DrillTimeline(long startMillis) {
        this.startMillis = startMillis;
        this.leaderSeenMillis = startMillis;
    }

    long startMillis() {
        return startMillis;
    }

    synchronized void onAck(long atMillis) {
        acks.add(atMillis);
    }

    synchronized void onDelivery(long atMillis, boolean isFirst) {
        deliveries.add(atMillis);
        if (isFirst) {
            firstDeliveries.add(atMillis);
        }
    }

    synchronized void onLeader(int node, long atMillis) {
        if (node != leader) {
            changes.add(new LeaderChange(leader, node, leaderSeenMillis, atMillis));
        }
        leader = node;
        leaderSeenMillis = atMillis;
    }

    synchronized int leader() {
        return leader;
    }

    synchronized int acknowledged() {
        return acks.size();
    }

    synchronized List<LeaderChange> leaderChanges() {
        return changes.stream().filter(change -> change.from() != 0).toList();
    }

    /// The longest interval without an ack that ends after `fromMillis`, including one that lasts until `untilMillis`.
    synchronized long longestPauseMillis(long fromMillis, long untilMillis) {
        long longest = 0;
        long previous = startMillis;
        for (long ack : acks) {
            if (ack > fromMillis) {
                longest = Math.max(longest, ack - previous);
            }
            previous = ack;
        }
        return Math.max(longest, untilMillis - previous);
    }

    /// The complete intervals before `untilMillis`.
    synchronized List<DrillReport.Sample> samples(long untilMillis) {
        int count = (int) Math.max(0, (untilMillis - startMillis) / SAMPLE_MILLIS);
        int[] acked = histogram(acks, count);
        int[] delivered = histogram(deliveries, count);
        int[] first = histogram(firstDeliveries, count);
        List<DrillReport.Sample> samples = new ArrayList<>();
        int waiting = 0;
        for (int i = 0; i < count; i++) {
            waiting += acked[i] - first[i];
            int node = leaderAt(startMillis + (i + 1L) * SAMPLE_MILLIS);
            samples.add(new DrillReport.Sample(acked[i], delivered[i], Math.max(0, waiting), node));
        }
        return samples;
    }

    private int leaderAt(long millis) {
        for (LeaderChange change : changes) {
            if (millis < change.atMillis()) {
                return millis <= change.lastSeenMillis() ? change.from() : 0;
            }
        }
        return millis - leaderSeenMillis <= 2 * SAMPLE_MILLIS ? leader : 0;
    }

    private int[] histogram(List<Long> times, int count) {
        int[] counts = new int[count];
        for (long time : times) {
            long index = (time - startMillis) / SAMPLE_MILLIS;
            if (index >= 0 && index < count) {
                counts[(int) index]++;
            }
        }
        return counts;
    }
}
