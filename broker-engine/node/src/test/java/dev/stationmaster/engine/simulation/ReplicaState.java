package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.stream.DueQueue.Due;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What must be equal on all replicas of a stream at one log index, apart from the content of its messages.
record ReplicaState(
        SimulatedStream stream,
        PartitionView.Stats stats,
        List<Long> deleted,
        List<Cursor> consumers,
        List<Due> schedules) {
    record Cursor(
            String name,
            long delivered,
            long deliveries,
            long ackFloor,
            Map<Long, PartitionView.Pending> pending,
            List<Long> settledAhead) {
        static Cursor of(PartitionView.ConsumerView view) {
            List<Long> ahead = new ArrayList<>();
            view.settledAhead().forEach(ahead::add);
            return new Cursor(
                    view.name(),
                    view.deliveredStreamSequence(),
                    view.deliveredConsumerSequence(),
                    view.ackFloorStreamSequence(),
                    view.pending(),
                    ahead);
        }

        boolean isSettled(long sequence) {
            return sequence <= delivered ? !pending.containsKey(sequence) : settledAhead.contains(sequence);
        }
    }

    static ReplicaState of(SimulatedStream stream, PartitionView view) {
        List<Cursor> consumers = new ArrayList<>();
        view.consumers().forEach(consumer -> consumers.add(Cursor.of(consumer)));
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
        return new ReplicaState(stream, rest, deleted, consumers, schedules);
    }

    boolean has(long sequence) {
        return sequence >= stats.firstSequence() && sequence <= stats.lastSequence() && !deleted.contains(sequence);
    }
}
