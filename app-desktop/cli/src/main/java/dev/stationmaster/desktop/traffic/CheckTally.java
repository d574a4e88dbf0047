package dev.stationmaster.desktop.traffic;

import dev.stationmaster.gateway.OrderJudge;
import dev.stationmaster.gateway.contract.OrderFinding;
import io.nats.client.Message;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/// What became of numbered messages, as those who got them tell. Thread-safe.
public final class CheckTally {
    private static final int EXAMPLES_MAX = 10;

    private record Place(int partition, long sequence) {}

    private final BitSet seen = new BitSet();
    private final Map<Integer, Place> places = new HashMap<>();
    private final BitSet storedTwice = new BitSet();
    private final BitSet deliveredAgain = new BitSet();
    private final BitSet deliveredLate = new BitSet();
    private final Map<Integer, Long> highestDelivered = new HashMap<>();
    /// Members tell in an order of their own, so this one is asked for keys alone.
    private final OrderJudge judge = new OrderJudge((partition, first, last) -> true);

    private long lastNanos;
    private long longestPauseNanos;

    /// Counts and acknowledges a message whose payload is its number.
    ///
    /// @param keys the partition key of each number, `""` for none
    /// @return whether the number arrived for the first time
    public boolean accept(Message message, String member, int partition, IntFunction<String> keys) {
        int number = Integer.parseInt(new String(message.getData(), StandardCharsets.US_ASCII));
        long sequence = message.metaData().streamSequence();
        long deliveries = message.metaData().deliveredCount();
        boolean isNew =
                delivered(number, partition, sequence, deliveries, member, keys.apply(number), System.nanoTime());
        settled(partition, sequence, member, System.nanoTime());
        message.ack();
        return isNew;
    }

    synchronized boolean delivered(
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
        if (before == null && deliveries == 1 && highestDelivered.merge(partition, sequence, Math::max) > sequence) {
            deliveredLate.set(number);
        }
        return before == null;
    }

    synchronized void settled(int partition, long sequence, String member, long nowNanos) {
        judge.settled(partition, sequence, member, nowNanos / 1_000_000);
    }

    public synchronized int seen() {
        return seen.cardinality();
    }

    /// Nothing new for so long.
    synchronized boolean isSilentFor(long nanos, long nowNanos) {
        return nowNanos - lastNanos > nanos;
    }

    /// @param messages that were acknowledged, numbered from 0
    public synchronized Numbers lost(int messages) {
        BitSet lost = new BitSet(messages);
        lost.set(0, messages);
        lost.andNot(seen);
        return Numbers.of(lost);
    }

    public synchronized Numbers storedTwice() {
        return Numbers.of(storedTwice);
    }

    public synchronized Numbers deliveredAgain() {
        return Numbers.of(deliveredAgain);
    }

    /// Messages that were stored behind a later one of their partition, or first delivered after one. Meaningful only
    /// for one member and a producer that waits for each ack.
    public synchronized Numbers outOfOrder() {
        BitSet late = (BitSet) deliveredLate.clone();
        Map<Integer, Long> lowestLater = new HashMap<>();
        for (int number = seen.length() - 1; number >= 0; number = seen.previousSetBit(number - 1)) {
            Place place = Objects.requireNonNull(places.get(number));
            if (lowestLater.merge(place.partition, place.sequence, Math::min) < place.sequence) {
                late.set(number);
            }
        }
        return Numbers.of(late);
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
