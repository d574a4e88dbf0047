package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Count;
import dev.stationmaster.engine.consumer.ConsumerProgress.Delay;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.consumer.DispositionRanges;
import dev.stationmaster.engine.message.Disposition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/// What happened to a consumer since its last progress record, merged as it happens. What is settled forgets its counts
/// and delays. Confined to the group loop.
final class ProgressDraft {
    /// Longer reasons are cut.
    static final int REASON_CHARACTERS_MAX = 1_000;

    /// What reasons may add to one record, which has to fit into an entry.
    private static final int REASONS_CHARACTERS_MAX = 100_000;

    /// Of each list in one record. With the reasons, a record stays below 650 KB.
    private static final int ITEMS_MAX = 4_096;

    private final TreeMap<Long, Count> counts = new TreeMap<>();
    private final TreeMap<Long, Delay> delays = new TreeMap<>();
    private final TreeMap<Long, Exhausted> exhausted = new TreeMap<>();
    private final DispositionRanges dispositions = new DispositionRanges();
    private long[] settled = new long[64];
    private int settledCount;
    private boolean delivered;

    void delivered(long sequence, int deliveries) {
        delivered = true;
        if (deliveries > 1) {
            counts.put(sequence, new Count(sequence, deliveries));
            delays.remove(sequence);
        }
    }

    void moved() {
        delivered = true;
    }

    void settled(long sequence) {
        if (settledCount == settled.length) {
            settled = Arrays.copyOf(settled, settledCount * 2);
        }
        settled[settledCount++] = sequence;
        forget(sequence);
    }

    /// Takes time in proportion to the size of the draft.
    boolean hasSettled(long sequence) {
        return Arrays.stream(settled, 0, settledCount).anyMatch(each -> each == sequence);
    }

    /// Settles messages other than by an acknowledgement; both ends belong to the range.
    void disposed(long first, long last, Disposition disposition) {
        dispositions.put(first, last, disposition);
    }

    /// @param deliveries so far; the delay belongs to the last of them, whatever other records say
    void delayed(long sequence, int deliveries, long dueGroupTimeNanos) {
        if (deliveries > 1) {
            counts.put(sequence, new Count(sequence, deliveries));
        }
        delays.put(sequence, new Delay(sequence, dueGroupTimeNanos));
    }

    void exhausted(long sequence, int deliveries, String reason) {
        String kept = reason.length() > REASON_CHARACTERS_MAX ? reason.substring(0, REASON_CHARACTERS_MAX) : reason;
        exhausted.put(sequence, new Exhausted(sequence, deliveries, kept));
        forget(sequence);
    }

    private void forget(long sequence) {
        if (!counts.isEmpty()) {
            counts.remove(sequence);
        }
        if (!delays.isEmpty()) {
            delays.remove(sequence);
        }
    }

    /// Number of things that must reach the replicas soon.
    int urgent() {
        return settledCount + dispositions.size() + exhausted.size() + delays.size();
    }

    int exhaustedCount() {
        return exhausted.size();
    }

    boolean isEmpty() {
        return !delivered && urgent() == 0 && counts.isEmpty();
    }

    /// The next record. What does not fit into it stays in the draft.
    ConsumerProgress take(long deliveredStreamSequence, long deliveredConsumerSequence) {
        List<Exhausted> takenExhausted = takeExhausted();
        List<DispositionRanges.Entry> takenDispositions = new ArrayList<>(0);
        while (!dispositions.isEmpty() && takenDispositions.size() < ITEMS_MAX) {
            takenDispositions.add(dispositions.removeFirst());
        }
        // With ack policy "all" a range settles everything below it, so dead letters must be applied first.
        // So must dispositions, whose messages the ranges would count as acknowledged.
        List<Range> ranges = exhausted.isEmpty() && dispositions.isEmpty() ? takeRanges() : List.of();
        // A delay counts only in the same record as its delivery count, so both lists end at the same sequence.
        long end = Math.min(firstBeyondLimit(counts), firstBeyondLimit(delays));
        delivered = false;
        return new ConsumerProgress(
                deliveredStreamSequence,
                deliveredConsumerSequence,
                ranges,
                takeBelow(counts, end),
                takeBelow(delays, end),
                takenExhausted,
                takenDispositions);
    }

    private List<Exhausted> takeExhausted() {
        List<Exhausted> taken = new ArrayList<>();
        int characters = 0;
        while (!exhausted.isEmpty() && characters < REASONS_CHARACTERS_MAX && taken.size() < ITEMS_MAX) {
            Exhausted next = exhausted.pollFirstEntry().getValue();
            characters += next.reason().length();
            taken.add(next);
        }
        return taken;
    }

    private List<Range> takeRanges() {
        Arrays.sort(settled, 0, settledCount);
        List<Range> ranges = new ArrayList<>();
        int i = 0;
        while (i < settledCount && ranges.size() < ITEMS_MAX) {
            long first = settled[i];
            long last = first;
            while (i < settledCount && settled[i] <= last + 1) {
                last = settled[i++];
            }
            ranges.add(new Range(first, last));
        }
        settledCount -= i;
        System.arraycopy(settled, i, settled, 0, settledCount);
        return ranges;
    }

    /// The lowest sequence that does not fit into one record, [Long#MAX_VALUE] if all do.
    private static long firstBeyondLimit(TreeMap<Long, ?> items) {
        return items.size() <= ITEMS_MAX
                ? Long.MAX_VALUE
                : items.keySet().stream().skip(ITEMS_MAX).findFirst().orElseThrow();
    }

    private static <T> List<T> takeBelow(TreeMap<Long, T> items, long sequence) {
        List<T> taken = new ArrayList<>();
        while (!items.isEmpty() && items.firstKey() < sequence) {
            taken.add(items.pollFirstEntry().getValue());
        }
        return taken;
    }
}
