package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Publishes bursts of messages through random brokers, and retries those that have a message id.
final class SimulatedPublishers {
    /// Enough to fill a few segments, and less than a stream's limit.
    private static final long LARGE_BYTES_MAX = 2_500_000;

    private final Simulation simulation;
    private final Timeline timeline;
    private final List<SimulatedStream> weighted;

    /// The broker of each publish that has no answer yet.
    private final List<BrokerProcess> unanswered = new ArrayList<>();

    /// The stream that gets large messages in this run, if any.
    private final SimulatedStream large;

    private long largeBytes;

    /// @param streams the first gets twice the messages of the others
    SimulatedPublishers(Simulation simulation, List<SimulatedStream> streams) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        this.weighted =
                Stream.concat(Stream.of(streams.getFirst()), streams.stream()).toList();
        this.large = timeline.oneIn(10) ? timeline.oneOf(streams) : null;
    }

    /// Publishes until the faults end.
    void start() {
        if (!simulation.hasFaults()) {
            return;
        }
        timeline.after(timeline.millis(0, timeline.oneIn(2) ? 5 : 200), this::start);
        timeline.oneOf(simulation.brokers).ifUp(process -> {
            for (int left = 1 + timeline.random.nextInt(3); left > 0; left--) {
                publish(next(process), process);
            }
            if (timeline.oneIn(30)) {
                process.propose(new PartitionCommand.PurgeStream(SimulatedStream.EVENTS.id(), "", 0, 1), _ -> {});
            }
        });
    }

    private Publication next(BrokerProcess process) {
        SimulatedStream stream = timeline.oneOf(weighted);
        int bytes = timeline.random.nextInt(100);
        if (stream == large && largeBytes < LARGE_BYTES_MAX) {
            bytes = timeline.random.nextInt(150_000);
            largeBytes += bytes;
        }
        Publication message = new Publication(
                simulation.checker.publications(),
                stream,
                timeline.random.nextInt(simulation.scenario.subjects),
                bytes,
                stream.keepsUnacknowledged() && timeline.oneIn(3),
                process);
        simulation.checker.onPublished(message);
        return message;
    }

    private void publish(Publication message, BrokerProcess process) {
        unanswered.add(process);
        process.propose(message.command(), outcome -> {
            unanswered.remove(process);
            if (process.isAlive()) {
                onOutcome(message, outcome);
            }
        });
    }

    private void onOutcome(Publication message, Outcome outcome) {
        switch (outcome) {
            case Outcome.Stored(long sequence) -> simulation.checker.onConfirmed(message, sequence);
            case Outcome.Duplicate(long sequence) -> simulation.checker.onConfirmed(message, sequence);
            case Outcome.Refused _ -> simulation.checker.onRefused(message);
            case Outcome.Unknown _, Outcome.Done _ -> {}
        }
        if (message.stream == SimulatedStream.STATE && message.sequence != 0 && timeline.oneIn(8)) {
            timeline.after(
                    timeline.millis(0, 100),
                    () -> timeline.oneOf(simulation.brokers).ifUp(process -> erase(message, process)));
        }
        // Now and then also after a confirmation, as a client does that has not received it.
        boolean retry = outcome instanceof Outcome.Unknown || (outcome instanceof Outcome.Stored && timeline.oneIn(10));
        if (retry && message.headers.length > 0 && simulation.hasFaults()) {
            message.retried = true;
            timeline.after(
                    timeline.millis(0, 1000),
                    () -> timeline.oneOf(simulation.brokers).ifUp(other -> publish(message, other)));
        }
    }

    /// A secure erase makes every replica rewrite the segment.
    private void erase(Publication message, BrokerProcess process) {
        message.erased = true;
        process.propose(new PartitionCommand.DeleteMessage(message.stream.id(), message.sequence, true), _ -> {});
    }

    /// Whether every publish has an answer or has lost its broker.
    boolean isIdle() {
        return unanswered.stream().noneMatch(BrokerProcess::isAlive);
    }
}
