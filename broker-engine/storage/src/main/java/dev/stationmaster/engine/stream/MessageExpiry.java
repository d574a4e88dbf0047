package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.schedule.MessageTtl;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.time.GoDuration;
import dev.stationmaster.engine.time.TimeCorrection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Removes the messages of one stream by age and by TTL, and leaves a delete marker where a subject loses its last
/// message (NATS ADR-43). Confined to the group loop.
public final class MessageExpiry {
    /// A marker that was stored.
    ///
    /// @param replaced sequence of the message that expired
    public record Marker(long sequence, long replaced, long timeNanos, String subject, byte[] headers) {}

    private final StreamState stream;
    private final StoredMessages store;
    private List<Marker> newMarkers = List.of();

    /// The oldest message that can expire by age, and its time: reading that for each publish would be slow.
    private long oldest;

    private long oldestTimeNanos;

    MessageExpiry(StreamState stream, StoredMessages store) {
        this.stream = stream;
        this.store = store;
    }

    /// The markers that were stored since the last call.
    public List<Marker> takeMarkers() {
        List<Marker> taken = newMarkers;
        newMarkers = List.of();
        return taken;
    }

    /// Removes the messages whose TTL has ended.
    void removeExpired(long timeNanos) {
        while (nextTtlNanos() <= timeNanos) {
            expire(stream.timers().expiries().earliestSequence(), RemovalCause.TTL, timeNanos);
        }
    }

    /// Runs a change of the messages' times, and moves the end of each TTL with its message.
    void correctTime(TimeCorrection correction, Runnable change) {
        DueQueue expiries = stream.timers().expiries();
        long[] sequences = expiries.sequences();
        long[] before = Arrays.stream(sequences).map(store::timeNanos).toArray();
        change.run();
        oldest = 0;
        for (int i = 0; i < sequences.length; i++) {
            long shift = correction instanceof TimeCorrection.Upgrade
                    ? correction.stepNanos()
                    : store.timeNanos(sequences[i]) - before[i];
            long due = expiries.timeOf(sequences[i]);
            expiries.reschedule(sequences[i], due + Math.min(shift, Long.MAX_VALUE - Math.max(0, due)));
        }
    }

    long nextTtlNanos() {
        return stream.timers().isSuspended() || stream.config().sealed()
                ? Long.MAX_VALUE
                : stream.timers().expiries().earliestNanos();
    }

    /// Whether removal by age must look at each message, instead of removing whole ranges.
    boolean isSelective() {
        return markerTtlNanos() > 0 || !stream.timers().ageless().sequences().isEmpty();
    }

    /// Removes the messages that were stored at or before `cutoffNanos`, except the exempt ones.
    void removeNotAfter(long cutoffNanos, long timeNanos) {
        while (oldestTimeNanos() <= cutoffNanos) {
            expire(oldest, RemovalCause.AGE, timeNanos);
        }
    }

    /// Time of the oldest message that can expire by age, [Long#MAX_VALUE] for none.
    long oldestTimeNanos() {
        long sequence =
                stream.timers().isSuspended() ? 0 : stream.timers().ageless().oldestOther(stream::nextMessage);
        if (sequence == 0) {
            return Long.MAX_VALUE;
        }
        if (sequence != oldest) {
            oldestTimeNanos = store.timeNanos(sequence);
            oldest = sequence;
        }
        return oldestTimeNanos;
    }

    private void expire(long sequence, RemovalCause cause, long timeNanos) {
        if (markerTtlNanos() <= 0 || stream.timers().isMarker(sequence)) {
            stream.remove(sequence, cause);
            return;
        }
        String subject = store.subject(sequence);
        stream.remove(sequence, cause);
        if (ResentCopies.isCopy(subject)
                || stream.countOf(subject) > 0
                || stream.lastSequence() >= StreamState.SEQUENCE_MAX) {
            return;
        }
        byte[] headers = HeaderBlock.of(List.of(
                new Header(MessageTimers.MARKER_REASON, "MaxAge"),
                new Header(MessageTtl.HEADER, GoDuration.format(TimeUnit.SECONDS.toNanos(markerTtlSeconds()))),
                new Header("Nats-Rollup", "sub")));
        if (stream.roomProblem(subject, headers, HeaderBlock.NONE) == null) {
            stream.commit(subject, headers, HeaderBlock.NONE, PublishHeaders.NONE, timeNanos);
            newMarkers = newMarkers.isEmpty() ? new ArrayList<>() : newMarkers;
            newMarkers.add(new Marker(stream.lastSequence(), sequence, timeNanos, subject, headers));
        }
    }

    /// Raises a TTL to that of the markers. Otherwise a message could expire while an older marker remains on its
    /// subject, and would leave none.
    byte[] withMinimumTtl(byte[] headers) {
        if (markerTtlNanos() <= 0 || stream.config().maxMessagesPerSubject() == 1) {
            return headers;
        }
        long seconds = MessageTtl.seconds(ScheduleHeaders.value(headers, MessageTtl.HEADER));
        return seconds > 0 && seconds < markerTtlSeconds()
                ? HeaderBlock.append(
                        HeaderBlock.without(headers, MessageTtl.HEADER),
                        List.of(new Header(MessageTtl.HEADER, Long.toString(markerTtlSeconds()))))
                : headers;
    }

    private long markerTtlNanos() {
        return stream.config().features().deleteMarkerTtlNanos();
    }

    private long markerTtlSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(markerTtlNanos());
    }
}
