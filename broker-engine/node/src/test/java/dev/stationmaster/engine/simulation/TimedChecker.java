package dev.stationmaster.engine.simulation;

import static dev.stationmaster.engine.simulation.Invariant.BATCH_WHOLE_OR_NONE;
import static dev.stationmaster.engine.simulation.Invariant.OCCURRENCE_ONCE_OR_MISSED;
import static dev.stationmaster.engine.simulation.Invariant.TTL_ENDS_ON_TIME;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Checks the schedules, TTLs and atomic batches of [SimulatedStream#TIMED]. The first replica to apply an entry
/// defines
/// the history; every other replica, and every replay, must store the same messages.
final class TimedChecker {
    /// How often each case occurred.
    final Map<String, Long> counts = new TreeMap<>();

    private final Timeline timeline;
    private final LongSupplier latestWallClock;
    private final Map<String, Expected> bySubject = new LinkedHashMap<>();
    private final Map<Long, StoredMessage> history = new HashMap<>();
    private long lastIndex = -1;
    private long lastSequence;
    private long storedMarkers;

    /// The batch whose next message must follow.
    private Batch incomplete;

    /// One publish. Each has its own subject.
    abstract static class Expected {
        String subject;

        /// For a batch, that of its last message so far. 0 until it is stored.
        long sequence;

        boolean refused;

        @Override
        public String toString() {
            return subject + " (sequence " + sequence + ")";
        }
    }

    static final class Scheduled extends Expected {
        /// 0 for a single occurrence.
        long intervalNanos;

        /// The next occurrence; 0 until the leader has started a repeating schedule.
        long dueNanos;

        boolean cancelRequested;
        boolean ended;
    }

    static final class Expiring extends Expected {
        long ttlNanos;
        long expiryNanos;
        long markerSequence;
    }

    static final class Batch extends Expected {
        int size;
        int stored;
    }

    /// @param latestWallClock the highest time that any wall clock has shown
    TimedChecker(Timeline timeline, LongSupplier latestWallClock) {
        this.timeline = timeline;
        this.latestWallClock = latestWallClock;
    }

    Scheduled expectSchedule(String subject, long intervalNanos, long dueNanos) {
        Scheduled schedule = expect(subject, new Scheduled());
        schedule.intervalNanos = intervalNanos;
        schedule.dueNanos = dueNanos;
        return schedule;
    }

    Expiring expectTtl(String subject, long ttlNanos) {
        Expiring message = expect(subject, new Expiring());
        message.ttlNanos = ttlNanos;
        return message;
    }

    Batch expectBatch(String subject, int size, boolean invalid) {
        Batch batch = expect(subject, new Batch());
        batch.size = size;
        batch.refused = invalid;
        return batch;
    }

    private <T extends Expected> T expect(String subject, T expected) {
        expected.subject = subject;
        bySubject.put(subject, expected);
        return expected;
    }

    void onOutcome(Expected expected, Outcome outcome) {
        if (outcome instanceof Outcome.Stored(long sequence) && sequence != expected.sequence) {
            timeline.fail(Invariant.CONFIRMED_IS_KEPT, expected + " was confirmed as sequence " + sequence);
        } else if (outcome instanceof Outcome.Refused) {
            expected.refused = true;
            require(expected.sequence == 0, Invariant.STORED_AT_MOST_ONCE, expected, "was stored and refused");
            if (expected instanceof Batch) {
                count("batches refused");
            }
        }
    }

    void onStored(int node, StoredMessage found) {
        StoredMessage known = history.putIfAbsent(found.sequence(), found);
        if (known == null) {
            onFirstStored(found);
        } else if (!known.subject().equals(found.subject())
                || known.timeNanos() != found.timeNanos()
                || !Arrays.equals(known.headers(), found.headers())
                || !Arrays.equals(known.payload(), found.payload())) {
            timeline.fail(
                    Invariant.REPLICAS_EQUAL,
                    "node " + node + " has other content at TIMED sequence " + found.sequence());
        }
    }

    private void onFirstStored(StoredMessage message) {
        String scheduler = HeaderBlock.value(message.headers(), ScheduleHeaders.SCHEDULER);
        Expected expected = bySubject.get(scheduler == null ? message.subject() : scheduler);
        require(incomplete == null || incomplete.equals(expected), BATCH_WHOLE_OR_NONE, incomplete, "is interrupted");
        require(message.sequence() == ++lastSequence, Invariant.CONFIRMED_IS_KEPT, expected, "follows a gap");
        switch (expected) {
            case Batch batch -> onBatchMessage(batch, message);
            case Scheduled schedule when scheduler != null -> onOccurrence(schedule, message);
            case Expiring expiring when message.payload().length == 0 -> onMarker(expiring, message);
            default -> {
                boolean first = expected.sequence == 0 && !expected.refused;
                require(first, Invariant.STORED_AT_MOST_ONCE, expected, "is stored twice, or was refused");
                expected.sequence = message.sequence();
                if (expected instanceof Expiring expiring) {
                    expiring.expiryNanos = message.timeNanos() + expiring.ttlNanos;
                }
            }
        }
    }

    private void onBatchMessage(Batch batch, StoredMessage message) {
        boolean next = Integer.parseInt(new String(message.payload(), UTF_8)) == ++batch.stored;
        require(next && !batch.refused, BATCH_WHOLE_OR_NONE, batch, "is repeated, reordered, or was refused");
        batch.sequence = message.sequence();
        incomplete = batch.stored < batch.size ? batch : null;
        if (incomplete == null) {
            count("batches stored");
        }
    }

    private void onOccurrence(Scheduled schedule, StoredMessage message) {
        String next = ScheduleHeaders.value(message.headers(), ScheduleHeaders.NEXT);
        String missedHeader = HeaderBlock.value(message.headers(), ScheduleHeaders.MISSED);
        long missed = missedHeader == null ? 0 : Long.parseLong(missedHeader);
        long lastCovered = schedule.dueNanos + missed * schedule.intervalNanos;
        require(!schedule.ended, OCCURRENCE_ONCE_OR_MISSED, schedule, "publishes after its end");
        require(lastCovered <= latestWallClock.getAsLong(), OCCURRENCE_ONCE_OR_MISSED, schedule, "publishes early");
        require(
                schedule.subject.equals(new String(message.payload(), UTF_8)),
                OCCURRENCE_ONCE_OR_MISSED,
                schedule,
                "publishes another payload");
        schedule.ended = schedule.intervalNanos == 0;
        schedule.dueNanos = lastCovered + schedule.intervalNanos;
        String expectedNext = schedule.ended
                ? ScheduleHeaders.PURGE
                : Instant.ofEpochSecond(0, schedule.dueNanos).toString();
        require(
                next.equals(expectedNext),
                OCCURRENCE_ONCE_OR_MISSED,
                schedule,
                "reports " + missed + " missed and continues at " + next + " instead of " + expectedNext);
        count(schedule.ended ? "single occurrences" : "repeated occurrences");
        if (missed > 0) {
            count("reports of missed occurrences");
        }
    }

    private void onMarker(Expiring expiring, StoredMessage marker) {
        require(expiring.markerSequence == 0, TTL_ENDS_ON_TIME, expiring, "has two delete markers");
        require(marker.timeNanos() >= expiring.expiryNanos, TTL_ENDS_ON_TIME, expiring, "expires early");
        expiring.markerSequence = marker.sequence();
        count("expired messages");
    }

    /// The stream after the entry with this index.
    void onState(long index, PartitionView view) {
        if (index <= lastIndex) {
            return;
        }
        lastIndex = index;
        storedMarkers = 0;
        require(incomplete == null, BATCH_WHOLE_OR_NONE, incomplete, "is visible in part");
        for (Expected expected : bySubject.values()) {
            if (expected.sequence != 0) {
                checkState(expected, view);
            }
        }
    }

    private void checkState(Expected expected, PartitionView view) {
        boolean present = has(view, expected.sequence);
        if (expected instanceof Scheduled schedule) {
            checkSchedule(schedule, present, view.timers().scheduleNanos(schedule.sequence));
        } else if (expected instanceof Expiring message) {
            boolean overdue = view.stats().lastTimeNanos() >= message.expiryNanos;
            require(!(present && overdue), TTL_ENDS_ON_TIME, message, "outlives its TTL");
            require(present == (message.markerSequence == 0), TTL_ENDS_ON_TIME, message, "contradicts its marker");
            storedMarkers += has(view, message.markerSequence) ? 1 : 0;
        } else if (expected instanceof Batch batch) {
            for (int back = 0; back < batch.stored; back++) {
                require(has(view, batch.sequence - back), BATCH_WHOLE_OR_NONE, batch, "has lost a message");
            }
        }
    }

    private void checkSchedule(Scheduled schedule, boolean present, long dueNanos) {
        if (!present && !schedule.ended && schedule.cancelRequested) {
            schedule.ended = true;
            count("schedules canceled");
        }
        require(present != schedule.ended, OCCURRENCE_ONCE_OR_MISSED, schedule, "is lost, or stays after its end");
        if (present && schedule.dueNanos == 0) {
            schedule.dueNanos = dueNanos;
        }
        require(
                !present || dueNanos == schedule.dueNanos,
                OCCURRENCE_ONCE_OR_MISSED,
                schedule,
                "has moved without an occurrence");
    }

    private static boolean has(PartitionView view, long sequence) {
        return sequence != 0 && view.nextMessage(sequence) == sequence;
    }

    /// What has not yet expired, or is due by this wall-clock time and not published, as text; null if there is none.
    String firstUnfinished(long wallClockNanos) {
        for (Expected expected : bySubject.values()) {
            boolean unfinished = switch (expected) {
                case Scheduled schedule ->
                    !schedule.ended && (schedule.intervalNanos == 0 || schedule.dueNanos <= wallClockNanos);
                case Expiring message -> message.markerSequence == 0;
                default -> false;
            };
            if (unfinished && expected.sequence != 0) {
                return expected + " is overdue";
            }
        }
        return storedMarkers > 0 ? "a delete marker has not expired" : null;
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    private void require(boolean holds, Invariant invariant, Expected subject, String otherwise) {
        if (!holds) {
            timeline.fail(invariant, subject + " " + otherwise);
        }
    }
}
