package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/// Decides when a settled message stops blocking its key: once no later leader can deliver it, no member still works on
/// it, and its dead letter does not hold the key. Confined to the group loop.
final class KeyReleases {
    /// How long settlements are collected while no message waits for them.
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ConsumerDelivery consumer;
    private final ConsumerView replicated;
    private final LongConsumer onReleased;
    private final DeadLetterHolds holds;

    /// Settled on this leader; the next commit covers them.
    private final Set<Long> uncommitted = new LinkedHashSet<>();

    /// Still pending after a commit, as when the dead-letter outbox is full, or still in a member's hands.
    private final Set<Long> postponed = new LinkedHashSet<>();

    /// The redeliveries that were in flight when an earlier delivery of their message was settled.
    private final Map<Long, Redelivery> overtaken = new HashMap<>();

    private boolean isUrgent;
    private boolean isCommitting;
    private boolean isTimerSet;
    private boolean isClosed;

    private record Redelivery(int deliveries, long dueTicks) {}

    KeyReleases(ConsumerDelivery consumer, ConsumerView replicated, LongConsumer onReleased) {
        this.consumer = consumer;
        this.replicated = replicated;
        this.onReleased = onReleased;
        this.holds = new DeadLetterHolds(consumer, replicated, sequence -> onSettled(sequence, true));
    }

    /// The message is neither pending nor waiting on this leader.
    ///
    /// @param isAwaited whether another message waits for it
    void onSettled(long sequence, boolean isAwaited) {
        uncommitted.add(sequence);
        if (isAwaited) {
            expedite(sequence);
        } else {
            setTimer();
        }
    }

    /// Another message waits for this one.
    void expedite(long sequence) {
        if (!isUrgent && uncommitted.contains(sequence)) {
            isUrgent = true;
            // Later, because the settlement is not in the draft yet, and others may follow it.
            consumer.context.execute(this::commit);
        }
    }

    private void setTimer() {
        if (!isTimerSet) {
            isTimerSet = true;
            consumer.context.schedule(BATCH_NANOS, this::onTimer);
        }
    }

    private void onTimer() {
        isTimerSet = false;
        if (isClosed) {
            return;
        }
        long now = consumer.context.ticker();
        overtaken.values().removeIf(redelivery -> redelivery.dueTicks() <= now);
        postponed.removeIf(sequence -> {
            boolean isOver = !isPostponed(sequence);
            if (isOver) {
                uncommitted.add(sequence);
            }
            return isOver;
        });
        commit();
        if (!postponed.isEmpty() || !overtaken.isEmpty()) {
            setTimer();
        }
    }

    private boolean isPostponed(long sequence) {
        return overtaken.containsKey(sequence) || (replicated.needs(sequence) && consumer.partition.has(sequence));
    }

    private void commit() {
        if (isCommitting || isClosed || consumer.isRetired()) {
            return;
        }
        isUrgent = false;
        if (uncommitted.isEmpty()) {
            return;
        }
        List<Long> batch = List.copyOf(uncommitted);
        uncommitted.clear();
        isCommitting = true;
        // Even an empty record makes the earlier commands durable.
        consumer.recorder.draft().moved();
        consumer.recorder.flushThen(() -> onCommitted(batch), _ -> onRefused(batch));
    }

    private void onCommitted(List<Long> batch) {
        isCommitting = false;
        if (isClosed) {
            return;
        }
        for (long sequence : batch) {
            if (isPostponed(sequence)) {
                postponed.add(sequence);
            } else if (!holds.tryAwait(sequence)) {
                onReleased.accept(sequence);
            }
        }
        if (isUrgent) {
            consumer.context.execute(this::commit);
        }
        if (!postponed.isEmpty() || !uncommitted.isEmpty()) {
            setTimer();
        }
    }

    private void onRefused(List<Long> batch) {
        isCommitting = false;
        if (!isClosed) {
            uncommitted.addAll(batch);
            setTimer();
        }
    }

    /// While a redelivery is in flight, a reply to an earlier delivery must not give the key to a third member: its nak
    /// is ignored, and after its ack the key waits for the redelivery.
    AckReply onReply(AckSubject subject, AckReply reply) {
        long sequence = subject.sequence();
        if (reply instanceof AckReply.InProgress || reply instanceof AckReply.Unknown) {
            return reply;
        }
        Redelivery awaited = overtaken.isEmpty() ? null : overtaken.get(sequence);
        if (awaited != null && subject.deliveries() >= awaited.deliveries()) {
            overtaken.remove(sequence);
        }
        DeliveryState.Entry entry = consumer.state.entry(sequence);
        boolean isInFlight = entry != null && entry.delayedUntil == 0 && !consumer.state.isWaitingAgain(sequence);
        if (entry == null || !isInFlight || subject.deliveries() >= entry.deliveries) {
            return reply;
        }
        if (reply instanceof AckReply.Nak || reply instanceof AckReply.Release) {
            return new AckReply.Unknown();
        }
        long dueTicks = entry.due != Long.MAX_VALUE
                ? entry.due
                : consumer.context.ticker() + consumer.state.ackWait(entry.deliveries);
        overtaken.put(sequence, new Redelivery(entry.deliveries, dueTicks));
        setTimer();
        return reply;
    }

    void onDeadLetterTaken(long sequence) {
        holds.onTaken(sequence);
    }

    void close() {
        isClosed = true;
        holds.close();
    }
}
