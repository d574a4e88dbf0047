package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.schedule.MessageTtl;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.simulation.TimedChecker.Batch;
import dev.stationmaster.engine.simulation.TimedChecker.Expiring;
import dev.stationmaster.engine.simulation.TimedChecker.Scheduled;
import dev.stationmaster.engine.stream.HeaderRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Publishes schedules, messages with a TTL and atomic batches to [SimulatedStream#TIMED] through random brokers.
final class TimedWorkload {
    private static final long STREAM = SimulatedStream.TIMED.id();

    private final Simulation simulation;
    private final Timeline timeline;
    private final TimedChecker checker;
    private int published;

    TimedWorkload(Simulation simulation) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        this.checker = simulation.timedChecker;
    }

    /// Publishes until the faults end.
    void start() {
        if (simulation.hasFaults()) {
            timeline.after(timeline.millis(0, 250), this::start);
            List<Consumer<BrokerProcess>> actions = List.of(this::schedule, this::publishWithTtl, this::publishBatch);
            timeline.oneOf(simulation.brokers).ifUp(timeline.oneOf(actions));
        }
    }

    private void schedule(BrokerProcess process) {
        String subject = "TIMED.schedule-" + published++;
        int seconds = timeline.oneIn(2) ? 0 : 1 + timeline.random.nextInt(3);
        Instant time = process.now().plusNanos(timeline.millis(-500, 4000));
        String pattern = seconds == 0
                ? "@at " + time
                : timeline.oneOf(List.of("@every " + seconds + "s", "*/" + seconds + " * * * * *"));
        long dueNanos = seconds == 0 ? time.getEpochSecond() * Timeline.SECOND + time.getNano() : 0;
        Scheduled schedule = checker.expectSchedule(subject, seconds * Timeline.SECOND, dueNanos);
        List<Header> headers = List.of(
                new Header(ScheduleHeaders.PATTERN, pattern), new Header(ScheduleHeaders.TARGET, "TIMED.occurrence"));
        process.propose(append(subject, headers), outcome -> {
            checker.onOutcome(schedule, outcome);
            if (outcome instanceof Outcome.Stored(long sequence) && timeline.oneIn(4)) {
                timeline.after(timeline.millis(0, 3000), () -> cancel(schedule, sequence));
            }
        });
    }

    private void cancel(Scheduled schedule, long sequence) {
        timeline.oneOf(simulation.brokers).ifUp(process -> {
            schedule.cancelRequested = true;
            process.propose(new PartitionCommand.DeleteMessage(STREAM, sequence, false), _ -> {});
        });
    }

    private void publishWithTtl(BrokerProcess process) {
        String subject = "TIMED.ttl-" + published++;
        int seconds = 1 + timeline.random.nextInt(4);
        Expiring message = checker.expectTtl(subject, seconds * Timeline.SECOND);
        process.propose(
                append(subject, List.of(new Header(MessageTtl.HEADER, Integer.toString(seconds)))),
                outcome -> checker.onOutcome(message, outcome));
    }

    /// The last message of some batches has a condition that fails, so none of their messages may be stored.
    private void publishBatch(BrokerProcess process) {
        String subject = "TIMED.batch-" + published++;
        int size = 2 + timeline.random.nextInt(6);
        boolean invalid = timeline.oneIn(5);
        List<Message> messages = new ArrayList<>();
        for (int part = 1; part <= size; part++) {
            byte[] headers = invalid && part == size
                    ? HeaderBlock.of("Nats-Expected-Last-Subject-Sequence", "999999")
                    : HeaderBlock.NONE;
            messages.add(
                    new Message(subject, "", headers, Integer.toString(part).getBytes(UTF_8)));
        }
        Batch batch = checker.expectBatch(subject, size, invalid);
        process.propose(
                new PartitionCommand.AppendBatch(STREAM, messages), outcome -> checker.onOutcome(batch, outcome));
    }

    private static PartitionCommand append(String subject, List<Header> headers) {
        return new PartitionCommand.Append(
                STREAM, subject, HeaderBlock.of(headers), subject.getBytes(UTF_8), HeaderRules.PLAIN);
    }
}
