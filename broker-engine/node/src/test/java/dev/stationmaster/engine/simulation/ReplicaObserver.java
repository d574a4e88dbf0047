package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.storage.StorageException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Reads one process's replica through the product's read interface and reports it to the [InvariantChecker].
final class ReplicaObserver {
    private final InvariantChecker checker;
    private final TimedChecker timedChecker;
    private final Timeline timeline;
    private final SimulatedBroker broker;
    private final Partitions streams;
    private final Map<SimulatedStream, Long> lastSequences = new EnumMap<>(SimulatedStream.class);

    ReplicaObserver(Simulation simulation, SimulatedBroker broker, Partitions streams) {
        this.checker = simulation.checker;
        this.timedChecker = simulation.timedChecker;
        this.timeline = simulation.timeline;
        this.broker = broker;
        this.streams = streams;
    }

    /// Does not read the messages of a damaged disk: the product must find the damage by itself.
    void onRestored(long index) {
        if (broker.isDamaged()) {
            streams.all().forEach(view -> lastSequences.put(streamOf(view), view.lastSequence()));
        }
        onApplied(index);
    }

    void onApplied(long index) {
        try {
            List<ReplicaState> states = new ArrayList<>();
            for (PartitionView view : streams.all()) {
                Long seen = lastSequences.put(streamOf(view), view.lastSequence());
                readFrom(view, seen == null ? 1 : seen + 1);
                if (streamOf(view) == SimulatedStream.TIMED) {
                    timedChecker.onState(index, view);
                }
                states.add(ReplicaState.of(streamOf(view), view));
            }
            checker.onState(broker.node, index, states, broker.health().status().damagedRecords() > 0);
        } catch (StorageException e) {
            broker.requireDamage("cannot be read: " + e.getMessage());
        }
    }

    /// Compares every message with what was published.
    ///
    /// @return false while a damaged record awaits its repair
    boolean readAll() {
        try {
            streams.all().forEach(view -> readFrom(view, 1));
            return true;
        } catch (StorageException e) {
            broker.requireDamage("cannot be read: " + e.getMessage());
            return false;
        }
    }

    private void readFrom(PartitionView view, long first) {
        for (long sequence = view.nextMessage(first); sequence != 0; sequence = view.nextMessage(sequence + 1)) {
            StoredMessage message = view.load(sequence);
            if (message == null) {
                timeline.fail(
                        Invariant.CONFIRMED_IS_KEPT,
                        "node " + broker.node + " has no record of " + streamOf(view) + " sequence " + sequence);
                return;
            }
            if (streamOf(view) == SimulatedStream.TIMED) {
                timedChecker.onStored(broker.node, message);
            } else {
                checker.onStored(broker.node, streamOf(view), message);
            }
        }
    }

    private static SimulatedStream streamOf(PartitionView view) {
        return SimulatedStream.valueOf(view.config().name());
    }
}
