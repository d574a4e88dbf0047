package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.stream.DueQueue.Due;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What must be equal on all replicas of a stream at one log index, apart from the content of its messages.
record ReplicaState(
        SimulatedStream stream,
        PartitionView.Stats stats,
        List<Long> deleted,
        List<Cursor> consumers,
        List<Due> schedules) {
    /// @param removed only the causes that occurred
    record Ledger(long acknowledged, long deadLettered, long forwarded, long backlog, Map<RemovalCause, Long> removed) {
        static final Ledger EMPTY = new Ledger(0, 0, 0, 0, Map.of());

        static Ledger of(PartitionView stream, PartitionView.ConsumerView consumer) {
            ConsumerLedger ledger = consumer.ledger();
            if (ledger == null) {
                return null;
            }
            Map<RemovalCause, Long> removed = new EnumMap<>(RemovalCause.class);
            ConsumerLedger.CAUSES.forEach(cause -> removed.put(cause, ledger.removed(cause)));
            removed.values().removeIf(messages -> messages == 0);
            long backlog = stream.backlogThrough(consumer.name(), stream.lastSequence());
            return new Ledger(
                    ledger.acknowledged(),
                    ledger.deadLettered(),
                    ledger.count(Disposition.FORWARDED),
                    backlog,
                    removed);
        }

        Ledger withBacklog(long messages) {
            return new Ledger(acknowledged, deadLettered, forwarded, messages, removed);
        }

        long removedTotal() {
            return removed.values().stream().mapToLong(Long::longValue).sum();
        }

        long offered() {
            return acknowledged + deadLettered + forwarded + backlog + removedTotal();
        }
    }

    record Cursor(
            String name,
            long delivered,
            long deliveries,
            long ackFloor,
            Map<Long, PartitionView.Pending> pending,
            List<Long> settledAhead,
            Map<Long, String> heldKeys,
            Ledger ledger) {
        static Cursor of(PartitionView stream, PartitionView.ConsumerView view) {
            List<Long> ahead = new ArrayList<>();
            view.settledAhead().forEach(ahead::add);
            return new Cursor(
                    view.name(),
                    view.deliveredStreamSequence(),
                    view.deliveredConsumerSequence(),
                    view.ackFloorStreamSequence(),
                    view.pending(),
                    ahead,
                    new TreeMap<>(view.heldKeys()),
                    Ledger.of(stream, view));
        }

        Cursor withoutBacklog() {
            Ledger counters = ledger == null ? null : ledger.withBacklog(0);
            return new Cursor(name, delivered, deliveries, ackFloor, pending, settledAhead, heldKeys, counters);
        }

        boolean isSettled(long sequence) {
            return sequence <= delivered ? !pending.containsKey(sequence) : settledAhead.contains(sequence);
        }
    }

    static ReplicaState of(SimulatedStream stream, PartitionView view) {
        List<Cursor> consumers = new ArrayList<>();
        view.consumers().forEach(consumer -> consumers.add(Cursor.of(view, consumer)));
        return new ReplicaState(
                stream, view.stats(), view.deleted(), consumers, view.timers().schedulesDue(1000, Long.MAX_VALUE));
    }

    /// Without the figures that a replica reads from its records, which are off while one of them awaits its repair.
    ReplicaState withoutRecordFigures() {
        PartitionView.Stats rest = new PartitionView.Stats(
                stats.messages(),
                stats.bytes(),
                stats.firstSequence(),
                0,
                stats.lastSequence(),
                stats.lastTimeNanos(),
                stats.deletedCount(),
                0);
        return new ReplicaState(
                stream,
                rest,
                deleted,
                consumers.stream().map(Cursor::withoutBacklog).toList(),
                schedules);
    }

    boolean has(long sequence) {
        return sequence >= stats.firstSequence() && sequence <= stats.lastSequence() && !deleted.contains(sequence);
    }
}
