package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.stream.RemovalObserver;
import dev.stationmaster.engine.stream.StreamState;
import dev.stationmaster.engine.stream.SubjectFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Enters each message that leaves a backlog unacknowledged in its consumer's [ConsumerLedger]
/// (architecture.md#the-ledger). Part of apply; confined to the group loop.
final class StreamLedgers implements RemovalObserver {
    private final StreamState stream;
    private final ConsumerTable consumers;
    private final Backlogs backlogs;

    /// Group time of the entry that is being applied.
    private long timeNanos;

    StreamLedgers(StreamState stream, ConsumerTable consumers, Backlogs backlogs) {
        this.stream = stream;
        this.consumers = consumers;
        this.backlogs = backlogs;
    }

    void setTime(long groupTimeNanos) {
        timeNanos = groupTimeNanos;
    }

    /// Starts to count, for the stream and each consumer that does not yet.
    void start() {
        if (!stream.recordsRemovals()) {
            stream.startRecordingRemovals();
        }
        consumers.all().forEach(consumer -> onRestored(consumer.state()));
    }

    void onCreated(ConsumerState consumer) {
        if (stream.recordsRemovals()) {
            consumer.setLedger(ConsumerLedger.ofNewConsumer(consumer.createdNanos()));
        }
    }

    void onRestored(ConsumerState consumer) {
        if (stream.recordsRemovals() && consumer.ledger() == null) {
            consumer.setLedger(ConsumerLedger.ofExistingConsumer(timeNanos));
        }
    }

    @Override
    public void beforeRemoval(long sequence, String subject, RemovalCause cause) {
        Predicate<ConsumerEntry> selecting = consumers.selecting(subject);
        for (ConsumerEntry consumer : consumers.all()) {
            ConsumerState state = consumer.state();
            boolean isInBacklog = sequence > state.deliveredStreamSequence()
                    ? selecting.test(consumer) && state.needs(sequence)
                    : sequence > state.ackFloorStreamSequence() && state.isPending(sequence);
            if (isInBacklog) {
                addRemoved(consumer, cause, 1);
            }
        }
    }

    @Override
    public void beforeRemovalThrough(long sequence, ToLongFunction<SubjectFilter> matching, RemovalCause cause) {
        for (ConsumerEntry consumer : consumers.all()) {
            if (consumer.ledger() != null && sequence > consumer.ackFloorStreamSequence()) {
                addRemoved(consumer, cause, backlogs.countThrough(consumer, sequence, matching));
            }
        }
    }

    /// A copy of the consumer for [#afterReset].
    ConsumerEntry beforeReset(ConsumerEntry consumer) {
        try {
            return new ConsumerEntry(ConsumerState.read(consumer.state().toBytes()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    void afterReset(ConsumerEntry before, ConsumerEntry after) {
        if (before.ledger() != null) {
            after.state().setLedger(before.ledger());
            addRemoved(after, RemovalCause.RESET, backlogs.skippedByReset(before, after));
        }
    }

    void beforeUpdate(ConsumerEntry consumer, ConsumerConfig next) {
        if (consumer.ledger() != null && !consumer.config().selection().equals(next.selection())) {
            addRemoved(
                    consumer,
                    RemovalCause.RESET,
                    backlogs.skippedByFilter(consumer, SubjectFilter.of(next.selection())));
        }
    }

    void onDeadLettered(ConsumerEntry consumer) {
        ConsumerLedger ledger = consumer.ledger();
        if (ledger != null) {
            ledger.addDeadLettered();
        }
    }

    void onSkipped(ConsumerEntry consumer, RemovalCause cause) {
        addRemoved(consumer, cause, 1);
    }

    void onLost(ConsumerEntry consumer) {
        addRemoved(consumer, RemovalCause.LOST, 1);
    }

    /// Counts the lost messages that a move has left out. Their subjects are unknown, so filters do not apply.
    void onImported(StreamState source) {
        for (long at = source.nextMessage(0); at != 0; at = source.nextMessage(at + 1)) {
            if (stream.has(at)) {
                continue;
            }
            for (ConsumerEntry consumer : consumers.all()) {
                if (consumer.ledger() != null && consumer.state().needs(at)) {
                    onLost(consumer);
                    consumer.state().onRemoved(at);
                }
            }
        }
    }

    private void addRemoved(ConsumerEntry consumer, RemovalCause cause, long messages) {
        ConsumerLedger ledger = consumer.ledger();
        if (ledger != null) {
            // In a work queue whose filters have changed, one consumer's ack can remove another's message.
            ledger.addRemoved(cause == RemovalCause.CONSUMED ? RemovalCause.DELETE : cause, messages, timeNanos);
        }
    }
}
