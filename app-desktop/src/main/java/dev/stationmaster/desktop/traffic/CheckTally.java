package dev.stationmaster.desktop.traffic;

import dev.stationmaster.gateway.OrderJudge;
import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What became of numbered messages, as those who got them tell. Thread-safe.
public final class CheckTally {
    private static final int EXAMPLES_MAX = 10;

    private record Place(int partition, long sequence) {}

    private final BitSet seen = new BitSet();
    private final Map<Integer, Place> places = new HashMap<>();
    private final BitSet storedTwice = new BitSet();
    private final BitSet deliveredAgain = new BitSet();
    /// Members tell in an order of their own, so this one is asked for keys alone.
    private final OrderJudge judge = new OrderJudge((partition, first, last) -> true);

    private final int messages;
    private long lastNanos;
    private long longestPauseNanos;

    /// @param messages that are sent, numbered from 0
    CheckTally(int messages) {
        this.messages = messages;
    }

    synchronized void delivered(
            int number, int partition, long sequence, long deliveries, String member, String key, long nowNanos) {
        Place place = new Place(partition, sequence);
        Place before = places.putIfAbsent(number, place);
        if (before != null) {
            (before.equals(place) ? deliveredAgain : storedTwice).set(number);
        }
        if (seen.cardinality() > 0) {
            longestPauseNanos = Math.max(longestPauseNanos, nowNanos - lastNanos);
        }
        lastNanos = nowNanos;
        seen.set(number);
        judge.delivered(
                partition, sequence, (int) deliveries, member, key.isEmpty() ? null : key, nowNanos / 1_000_000);
    }

    synchronized void settled(int partition, long sequence, String member, long nowNanos) {
        judge.settled(partition, sequence, member, nowNanos / 1_000_000);
    }

    synchronized int seen() {
        return seen.cardinality();
    }

    synchronized boolean isComplete() {
        return seen.cardinality() == messages;
    }

    /// Nothing new for so long.
    synchronized boolean isSilentFor(long nanos, long nowNanos) {
        return nowNanos - lastNanos > nanos;
    }

    synchronized Numbers lost() {
        BitSet lost = new BitSet(messages);
        lost.set(0, messages);
        lost.andNot(seen);
        return Numbers.of(lost);
    }

    synchronized Numbers storedTwice() {
        return Numbers.of(storedTwice);
    }

    synchronized Numbers deliveredAgain() {
        return Numbers.of(deliveredAgain);
    }

    synchronized long longestPauseMillis() {
        return longestPauseNanos / 1_000_000;
    }

    synchronized List<OrderFinding> keys() {
        return judge.findings().stream()
                .filter(finding -> finding.key() != null)
                .toList();
    }

    /// Messages by their numbers.
    ///
    /// @param examples the first ten
    public record Numbers(int count, List<Integer> examples) {
        static Numbers of(BitSet set) {
            return new Numbers(
                    set.cardinality(), set.stream().limit(EXAMPLES_MAX).boxed().toList());
        }
    }
}
