package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.simulation.KeyOrderWorkload.Sender;
import dev.stationmaster.engine.simulation.ReplicaState.Cursor;
import dev.stationmaster.engine.simulation.ReplicaState.Ledger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/// Checks the invariants of one [OrderedGroup] whenever a leader sends a delivery. A message that is skipped shows when
/// it is delivered late, or at the end as lost.
final class KeyOrderChecker {
    static final String RELEASE = "-NAK unused";

    /// What a workload must contain for the checks to mean something.
    enum Case {
        SUCCESSOR,
        SUCCESSOR_IN_A_QUEUE,
        SUCCESSOR_FROM_A_NEW_LEADER,
        SUCCESSOR_OF_A_REMOVED_MESSAGE,
        SUCCESSOR_OF_A_LATE_ACK,
        SUCCESSOR_CONTINUES_AFTER_A_DEAD_LETTER,
        SUCCESSOR_WAITED_FOR_A_DEAD_LETTER,
        OTHER_KEY_OVERTAKEN,
        REDELIVERY,
        REDELIVERY_FROM_A_NEW_LEADER,
        REDELIVERY_WITH_BACKOFF,
        OVERTAKEN_BY_PRIORITY,
        FORWARDED,
        DROPPED_BY_A_QUEUE
    }

    final Map<Case, Long> cases = new EnumMap<>(Case.class);

    private final Timeline timeline;
    private final OrderedGroup group;
    private final Map<String, Sent> lastOfKey = new HashMap<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private final Set<Long> acknowledgedLate = new HashSet<>();
    private final Set<Long> released = new HashSet<>();
    private final Set<Long> deadLetters = new HashSet<>();
    private final Set<Long> evicted = new HashSet<>();
    private final Set<Long> forwarded = new HashSet<>();
    private final Set<Long> resolved = new HashSet<>();

    /// By sequence: the highest delivery count that was sent, and that a worker has replied to.
    private final Map<Long, Integer> sentDeliveries = new HashMap<>();

    private final Map<Long, Integer> repliedDeliveries = new HashMap<>();

    /// By key, for the report of a violation.
    private final Map<String, List<String>> events = new HashMap<>();

    private final Map<Long, String> keys = new HashMap<>();
    private long highestSent;
    private long ackFloor;

    private record Sent(long sequence, int deliveries, Sender sender) {}

    KeyOrderChecker(Timeline timeline, OrderedGroup group) {
        this.timeline = timeline;
        this.group = group;
    }

    void onDeliverySent(Sender sender, AckSubject delivery, String key) {
        Sent sent = new Sent(delivery.sequence(), delivery.deliveries(), sender);
        keys.put(sent.sequence, key);
        note(sent.sequence, "delivery " + sent.deliveries + " by " + sender.leadership());
        boolean isFirst = !sentDeliveries.containsKey(sent.sequence);
        sentDeliveries.merge(sent.sequence, sent.deliveries, Math::max);
        countIf(
                isFirst && sent.sequence < highestSent,
                group.isOrdered ? Case.OTHER_KEY_OVERTAKEN : Case.OVERTAKEN_BY_PRIORITY);
        highestSent = Math.max(highestSent, sent.sequence);
        Sent previous = lastOfKey.put(key, sent);
        if (previous == null || !group.isOrdered) {
            return;
        }
        if (sent.sequence < previous.sequence) {
            fail(Invariant.KEY_NEVER_GOES_BACK, key, sent.sequence + " is sent after " + previous.sequence);
        } else if (sent.sequence == previous.sequence) {
            checkRedelivery(key, previous, sent);
        } else {
            checkSuccessor(key, previous, sent);
        }
    }

    private void checkRedelivery(String key, Sent previous, Sent sent) {
        boolean waits = isSameLeader(previous, sent)
                && !group.policy.retryBackoff().isEmpty()
                && !released.contains(sent.sequence);
        if (waits && nanosBetween(previous, sent) < OrderedGroup.FIRST_BACKOFF.toNanos()) {
            fail(Invariant.RETRY_WAITS, key, sent.sequence + " is sent again before its backoff has passed");
        }
        countIf(true, Case.REDELIVERY);
        countIf(waits, Case.REDELIVERY_WITH_BACKOFF);
        countIf(!isSameLeader(previous, sent), Case.REDELIVERY_FROM_A_NEW_LEADER);
    }

    private void checkSuccessor(String key, Sent previous, Sent sent) {
        long predecessor = previous.sequence;
        PartitionView stream = sent.sender.applied().apply(group.stream.name());
        if (stream.has(predecessor) && !isSettled(stream.consumer(group.name), predecessor)) {
            fail(
                    Invariant.KEY_PREDECESSOR_SETTLED,
                    key,
                    sent.sequence + " is sent while " + predecessor + " is pending");
        }
        if (holdsKey(predecessor)) {
            fail(Invariant.KEY_WAITS_FOR_DEAD_LETTER, key, sent.sequence + " passes the dead letter " + predecessor);
        }
        // A new leader cannot know of a redelivery whose message is settled.
        boolean isInWork = isSameLeader(previous, sent)
                && !group.losesMessages()
                && repliedDeliveries.getOrDefault(predecessor, 0) < previous.deliveries
                && nanosBetween(previous, sent) < SimulatedConsumer.ACK_WAIT_NANOS / 2;
        if (isInWork) {
            fail(Invariant.KEY_WAITS_FOR_HOLDER, key, sent.sequence + " is sent while a worker has " + predecessor);
        }
        boolean isDead = deadLetters.contains(predecessor);
        countIf(true, Case.SUCCESSOR);
        countIf(group.queue.isPresent(), Case.SUCCESSOR_IN_A_QUEUE);
        countIf(!isSameLeader(previous, sent), Case.SUCCESSOR_FROM_A_NEW_LEADER);
        countIf(!isDead && !acknowledged.contains(predecessor), Case.SUCCESSOR_OF_A_REMOVED_MESSAGE);
        countIf(acknowledgedLate.contains(predecessor), Case.SUCCESSOR_OF_A_LATE_ACK);
        countIf(isDead && !resolved.contains(predecessor), Case.SUCCESSOR_CONTINUES_AFTER_A_DEAD_LETTER);
        countIf(isDead && group.policy.holdsKeys(), Case.SUCCESSOR_WAITED_FOR_A_DEAD_LETTER);
    }

    private static boolean isSettled(PartitionView.ConsumerView consumer, long sequence) {
        return sequence <= consumer.deliveredStreamSequence()
                ? !consumer.pending().containsKey(sequence)
                : consumer.settledAhead().contains(sequence);
    }

    /// A late ack can end the hold: a worker's, or that of the exchange for an eviction that was sent twice.
    private boolean holdsKey(long sequence) {
        return group.policy.holdsKeys()
                && deadLetters.contains(sequence)
                && !resolved.contains(sequence)
                && !acknowledged.contains(sequence)
                && !forwarded.contains(sequence);
    }

    private static boolean isSameLeader(Sent one, Sent other) {
        return one.sender.leadership().equals(other.sender.leadership());
    }

    private static long nanosBetween(Sent earlier, Sent later) {
        return later.sender.ticks() - earlier.sender.ticks();
    }

    void onReplySent(AckSubject delivery, String reply) {
        long sequence = delivery.sequence();
        note(sequence, reply + " to delivery " + delivery.deliveries());
        repliedDeliveries.merge(sequence, delivery.deliveries(), Math::max);
        if (reply.equals(RELEASE)) {
            released.add(sequence);
        } else if (reply.equals("+ACK")
                && acknowledged.add(sequence)
                && delivery.deliveries() < sentDeliveries.get(sequence)) {
            acknowledgedLate.add(sequence);
        }
    }

    /// A leader passes it on from the outbox, perhaps again.
    void onDeadLetter(long sequence, String key) {
        keys.put(sequence, key);
        note(sequence, "dead letter");
        deadLetters.add(sequence);
        Sent last = lastOfKey.get(key);
        if (last != null && last.sequence > sequence && holdsKey(sequence)) {
            fail(Invariant.KEY_WAITS_FOR_DEAD_LETTER, key, last.sequence + " has passed the dead letter " + sequence);
        }
    }

    /// A leader sends it to the dead-letter exchange.
    void onEvictionSent(long sequence) {
        evicted.add(sequence);
    }

    /// The dead-letter exchange has routed it, and acknowledges it.
    void onForwarded(long sequence) {
        forwarded.add(sequence);
    }

    void onDeadLetterResolved(long sequence) {
        note(sequence, "dead letter resolved");
        resolved.add(sequence);
    }

    /// The state after an entry that no replica has applied before.
    ///
    /// @param damaged whether the replica has records whose subjects may be wrong until they are repaired
    void onState(ReplicaState state, Cursor cursor, boolean damaged) {
        if (cursor.ackFloor() < ackFloor) {
            timeline.fail(Invariant.ACK_FLOOR_NEVER_FALLS, group + " falls from " + ackFloor + " to " + cursor);
        }
        ackFloor = cursor.ackFloor();
        checkLedger(cursor.ledger(), state.stats().lastSequence(), damaged);
    }

    private void checkLedger(Ledger ledger, long stored, boolean damaged) {
        if ((damaged ? ledger.offered() > stored : ledger.offered() != stored)
                || ledger.acknowledged() > acknowledged.size()
                || ledger.forwarded() > evicted.size()
                || (ledger.removedTotal() > 0 && !group.losesMessages())) {
            timeline.fail(
                    Invariant.LEDGER_BALANCES,
                    "%s has %s after %d messages and %d acks".formatted(group, ledger, stored, acknowledged.size()));
        }
    }

    /// Null if it has no backlog and holds no key.
    String describeUnfinished(PartitionView stream) {
        Cursor cursor = Cursor.of(stream, stream.consumer(group.name));
        if (cursor.ledger().backlog() == 0 && cursor.heldKeys().isEmpty()) {
            return null;
        }
        long first = cursor.heldKeys().isEmpty()
                ? stream.nextMessage(cursor.ackFloor() + 1)
                : cursor.heldKeys().keySet().iterator().next();
        return group + " has not finished: " + cursor + history(keys.get(first));
    }

    /// Each message was acknowledged by a worker, became a dead letter, was forwarded, or is counted as removed.
    void checkNothingIsLost(PartitionView stream) {
        Ledger ledger = Ledger.of(stream, stream.consumer(group.name));
        checkLedger(ledger, stream.lastSequence(), false);
        List<Long> others = LongStream.rangeClosed(1, stream.lastSequence())
                .filter(sequence -> !acknowledged.contains(sequence) && !deadLetters.contains(sequence))
                .boxed()
                .toList();
        if (others.size() > ledger.removedTotal() + ledger.forwarded() || ledger.deadLettered() > deadLetters.size()) {
            timeline.fail(
                    Invariant.LEDGER_BALANCES,
                    "%s has %s, but %d dead letters, and no outcome for %s"
                            .formatted(group, ledger, deadLetters.size(), others));
        }
        checkDispositions(stream, ledger);
        countIf(ledger.forwarded() > 0, Case.FORWARDED);
        countIf(group.queue.isPresent() && ledger.removedTotal() > 0, Case.DROPPED_BY_A_QUEUE);
    }

    private void checkDispositions(PartitionView stream, Ledger ledger) {
        Map<Disposition, Long> counts = new EnumMap<>(Disposition.class);
        for (long sequence = 1; sequence <= stream.lastSequence(); sequence++) {
            Disposition recorded = stream.consumer(group.name).disposition(sequence);
            counts.merge(recorded, 1L, Long::sum);
            boolean hasHappened = switch (recorded) {
                case ACKNOWLEDGED -> acknowledged.contains(sequence);
                case DEAD_LETTERED -> deadLetters.contains(sequence);
                case FORWARDED -> evicted.contains(sequence);
                case REMOVED -> group.losesMessages();
                default -> false;
            };
            if (!hasHappened) {
                fail(Invariant.DISPOSITION_IS_TRUE, keys.get(sequence), sequence + " is recorded as " + recorded);
            }
        }
        if (counts.getOrDefault(Disposition.ACKNOWLEDGED, 0L) != ledger.acknowledged()
                || counts.getOrDefault(Disposition.FORWARDED, 0L) != ledger.forwarded()
                || counts.getOrDefault(Disposition.REMOVED, 0L) != ledger.removedTotal()) {
            timeline.fail(Invariant.DISPOSITION_IS_TRUE, "%s has %s, but records %s".formatted(group, ledger, counts));
        }
    }

    private void countIf(boolean happened, Case kind) {
        if (happened) {
            cases.merge(kind, 1L, Long::sum);
        }
    }

    private void note(long sequence, String text) {
        events.computeIfAbsent(keys.get(sequence), _ -> new ArrayList<>())
                .add(timeline.now() / Timeline.MILLISECOND + " ms, sequence " + sequence + ": " + text);
    }

    private String history(String key) {
        List<String> all = events.getOrDefault(key, List.of());
        return "\n    " + String.join("\n    ", all.subList(Math.max(0, all.size() - 12), all.size()));
    }

    private void fail(Invariant invariant, String key, String detail) {
        timeline.fail(invariant, "key " + key + " in " + group + ": " + detail + history(key));
    }
}
