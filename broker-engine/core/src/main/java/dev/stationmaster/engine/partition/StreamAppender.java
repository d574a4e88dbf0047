package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.message.ReplayTicket;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import dev.stationmaster.engine.schedule.Schedule;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.MessageExpiry.Marker;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Applies the commands that add messages to one stream: maps their subjects, computes counters and occurrences, and
/// reports what was stored. Confined to the group loop.
final class StreamAppender {
    /// The group's side.
    interface Listener {
        void onStored(long sequence);

        /// Only a leader republishes.
        boolean isLeading();

        void onRepublished(Effect.MessageRepublished effect);
    }

    private final Partition partition;
    private final StreamState stream;
    private final Listener listener;
    private final SubjectMaps maps = new SubjectMaps();

    StreamAppender(Partition partition, Listener listener) {
        this.partition = partition;
        this.stream = partition.state();
        this.listener = listener;
    }

    Outcome append(String published, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos) {
        maps.follow(partition.config());
        if (rules == HeaderRules.REPLAY) {
            return appendReplayed(published, headers, payload, timeNanos);
        }
        String subject = maps.stored(published);
        if (!partition.config().features().counter()) {
            return store(subject, headers, payload, rules, timeNanos);
        }
        return count(timeNanos, counters -> {
            Message update = counters.add(new Message(subject, "", headers, payload), false);
            return withTotal(store(subject, update.headers(), update.payload(), rules, timeNanos), counters);
        });
    }

    private Outcome appendReplayed(String published, byte[] sent, byte[] payload, long timeNanos) {
        Optional<ReplayTicket> ticket = ReplayTicket.parse(HeaderBlock.value(sent, ReplayTicket.HEADER));
        boolean isCopy = ResentCopies.isCopy(published);
        if (ticket.isEmpty() || (!isCopy && partition.config().features().counter())) {
            return new Outcome.Refused(JetStreamErrors.BAD_REQUEST.about(
                    ticket.isEmpty() ? ReplayTicket.HEADER + " is malformed" : "a counter stream takes no replays"));
        }
        String subject = isCopy ? published : maps.stored(published);
        byte[] headers = HeaderBlock.without(sent, ReplayTicket.HEADER);
        long lastOfSubject = lastOfSubject(subject);
        Outcome outcome = partition.appendReplayed(ticket.get(), subject, headers, payload, timeNanos);
        return report(outcome, lastOfSubject, subject, headers, payload, timeNanos);
    }

    private Outcome store(String subject, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos) {
        long lastOfSubject = lastOfSubject(subject);
        Outcome outcome = partition.append(subject, headers, payload, rules, timeNanos);
        return report(outcome, lastOfSubject, subject, headers, payload, timeNanos);
    }

    /// Copies keep the subject that their source gives them; only those of sources go through the stream's transform.
    Outcome appendCopy(OriginCopy copy, Message message, HeaderRules rules, long timeNanos) {
        maps.follow(partition.config());
        if (copy.isMirror()) {
            return storeCopy(copy, message, rules, timeNanos);
        }
        return partition.config().features().counter()
                ? count(timeNanos, counters -> storeCopy(copy, counters.add(mapped(message), true), rules, timeNanos))
                : storeCopy(copy, mapped(message), rules, timeNanos);
    }

    private Outcome storeCopy(OriginCopy copy, Message message, HeaderRules rules, long timeNanos) {
        long lastOfSubject = lastOfSubject(message.subject());
        Outcome outcome =
                partition.appendCopy(copy, message.subject(), message.headers(), message.payload(), rules, timeNanos);
        return report(outcome, lastOfSubject, message, copy.isMirror() ? copy.timeNanos() : timeNanos);
    }

    Outcome appendBatch(List<Message> published, long timeNanos) {
        maps.follow(partition.config());
        boolean isCounter = partition.config().features().counter();
        return count(timeNanos, counters -> {
            List<Message> batch = new ArrayList<>(published.size());
            for (Message message : published) {
                batch.add(isCounter ? counters.add(mapped(message), false) : mapped(message));
            }
            Optional<JetStreamError> problem = stream.batchProblem(batch, timeNanos);
            if (problem.isPresent()) {
                return new Outcome.Refused(problem.get());
            }
            Outcome last = Outcome.Done.EMPTY;
            for (Message message : batch) {
                long lastOfSubject = lastOfSubject(message.subject());
                last = Partition.outcome(stream.appendOfBatch(message, timeNanos));
                report(last, lastOfSubject, message, timeNanos);
            }
            return isCounter ? withTotal(last, counters) : last;
        });
    }

    private interface Counting {
        Outcome apply(CounterUpdates counters) throws CounterUpdates.Refusal;
    }

    /// Runs a change that depends on stored messages, after the expired ones are gone.
    private Outcome count(long timeNanos, Counting change) {
        return partition.change(() -> {
            stream.expire(timeNanos);
            try {
                return change.apply(new CounterUpdates(partition));
            } catch (CounterUpdates.Refusal refusal) {
                return new Outcome.Refused(refusal.error());
            }
        });
    }

    private static Outcome withTotal(Outcome outcome, CounterUpdates counters) {
        return outcome instanceof Outcome.Stored(long sequence)
                ? new CounterTotal(sequence, counters.total()).toOutcome()
                : outcome;
    }

    /// The reply is the sequence of the last published occurrence as 8 bytes, or empty if there was none.
    Outcome fire(List<Firing> firings, long timeNanos) {
        maps.follow(partition.config());
        return partition.change(() -> {
            stream.expire(timeNanos);
            long published = 0;
            for (Firing firing : firings) {
                boolean isRestored = stream.timers().isSuspended() && firing.dueNanos() == MessageTimers.UNRESOLVED;
                if ((isRestored || !partition.config().sealed())
                        && stream.timers().scheduleNanos(firing.sequence()) == firing.dueNanos()) {
                    published = Math.max(published, fire(firing, timeNanos));
                }
            }
            return published == 0
                    ? Outcome.Done.EMPTY
                    : new Outcome.Done(
                            ByteBuffer.allocate(Long.BYTES).putLong(published).array());
        });
    }

    /// Returns the sequence of the occurrence, or 0 if none was stored.
    private long fire(Firing firing, long timeNanos) {
        // A lost message has nothing to publish; the loss is reported.
        StoredMessage schedule = firing.dueNanos() == MessageTimers.UNRESOLVED || firing.isHeld()
                ? null
                : partition.loadUnlessLost(firing.sequence());
        Message occurrence = schedule == null ? null : occurrence(schedule, firing);
        if (firing.nextNanos() == Schedule.NONE) {
            stream.remove(firing.sequence(), RemovalCause.DELETE);
        } else {
            stream.timers().reschedule(firing.sequence(), firing.nextNanos());
        }
        if (occurrence == null) {
            return 0;
        }
        long lastOfSubject = lastOfSubject(occurrence.subject());
        Outcome outcome = Partition.outcome(
                stream.appendOccurrence(occurrence.subject(), occurrence.headers(), occurrence.payload(), timeNanos));
        report(outcome, lastOfSubject, occurrence, timeNanos);
        return outcome instanceof Outcome.Stored(long sequence) ? sequence : 0;
    }

    /// Null if the schedule has no valid target, which only one from a foreign archive can lack.
    private @Nullable Message occurrence(StoredMessage schedule, Firing firing) {
        ScheduleHeaders headers = ScheduleHeaders.of(schedule.headers());
        String target = headers.targetOf(schedule.subject());
        if (!ScheduleHeaders.isValidSubject(target)) {
            return null;
        }
        StoredMessage sample =
                headers.source().isEmpty() ? null : partition.loadUnlessLost(stream.lastOf(headers.source()));
        StoredMessage content = sample == null ? schedule : sample;
        byte[] block = headers.occurrence(
                content.headers(),
                schedule.subject(),
                new Schedule.Following(firing.nextNanos(), firing.missed()),
                stream.timers().isStation());
        return new Message(maps.stored(target), "", block, content.payload());
    }

    /// Reports the delete markers that expiry has stored.
    void reportMarkers() {
        for (Marker marker : stream.expiry().takeMarkers()) {
            maps.follow(partition.config());
            onStored(
                    marker.sequence(),
                    marker.replaced(),
                    marker.subject(),
                    marker.headers(),
                    HeaderBlock.NONE,
                    marker.timeNanos());
        }
    }

    private Message mapped(Message message) {
        return new Message(maps.stored(message.subject()), "", message.headers(), message.payload());
    }

    private boolean republishes() {
        return maps.republishes() && listener.isLeading();
    }

    private long lastOfSubject(String subject) {
        return republishes() ? partition.lastSequenceOf(subject) : 0;
    }

    private Outcome report(Outcome outcome, long lastOfSubject, Message message, long timeNanos) {
        return report(outcome, lastOfSubject, message.subject(), message.headers(), message.payload(), timeNanos);
    }

    private Outcome report(
            Outcome outcome, long lastOfSubject, String subject, byte[] headers, byte[] payload, long timeNanos) {
        reportMarkers();
        if (outcome instanceof Outcome.Stored(long sequence)) {
            onStored(sequence, lastOfSubject, subject, headers, payload, timeNanos);
        }
        return outcome;
    }

    private void onStored(
            long sequence, long lastOfSubject, String subject, byte[] headers, byte[] payload, long timeNanos) {
        listener.onStored(sequence);
        StreamTap tap = partition.tap();
        if (tap != null && !ResentCopies.isCopy(subject)) {
            tap.onStored(new StoredMessage(sequence, timeNanos, subject, headers, payload));
        }
        String destination = republishes() && !ResentCopies.isCopy(subject) ? maps.republished(subject) : null;
        if (destination != null && partition.has(sequence)) {
            StoredMessage message = new StoredMessage(sequence, timeNanos, subject, headers, payload);
            listener.onRepublished(new Effect.MessageRepublished(partition, destination, lastOfSubject, message));
        }
    }
}
