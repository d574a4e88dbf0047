package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.stream.StreamConfig.Discard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Validates an atomic batch against the state before it, so that storing its messages cannot fail halfway (NATS
/// ADR-50). One instance for each batch.
final class AtomicBatchCheck {
    private final StreamState stream;
    private final StreamValidator validator;
    private final StreamConfig config;
    private final long timeNanos;
    private final Set<String> messageIds = new HashSet<>();
    private final Map<String, Integer> subjects = new HashMap<>();
    private int messages;
    private long bytes;

    AtomicBatchCheck(StreamState stream, StreamValidator validator, long timeNanos) {
        this.stream = stream;
        this.validator = validator;
        this.config = stream.config();
        this.timeNanos = timeNanos;
    }

    /// Why the batch is refused, null if every message can be stored.
    @Nullable
    JetStreamError problem(List<Message> batch) {
        if (!config.features().atomic()) {
            return JetStreamErrors.ATOMIC_PUBLISH_IS_DISABLED;
        }
        for (Message message : batch) {
            JetStreamError problem = problem(message);
            if (problem != null) {
                return problem;
            }
        }
        return stream.hasRoomFor(messages, messageIds.size()) ? null : JetStreamErrors.INSUFFICIENT_RESOURCES;
    }

    private @Nullable JetStreamError problem(Message message) {
        PublishHeaders asked = PublishHeaders.parse(message.headers(), HeaderRules.PLAIN);
        if (asked.expectedLastMessageId() != null) {
            return JetStreamErrors.ATOMIC_UNSUPPORTED_HEADER.with("header", "Nats-Expected-Last-Msg-Id");
        }
        AppendResult result =
                validator.refusal(message.subject(), message.headers(), message.payload(), asked, timeNanos, true);
        if (result instanceof AppendResult.Refused(JetStreamError error)) {
            return error;
        }
        if (result != null || (asked.messageId() != null && !messageIds.add(asked.messageId()))) {
            return JetStreamErrors.ATOMIC_DUPLICATE_MESSAGE;
        }
        JetStreamError conflict = conflictWithEarlier(message, asked);
        return conflict != null ? conflict : add(message, asked);
    }

    /// Expectations and rollups refer to the stream before the batch, so earlier messages of it must not affect them.
    private @Nullable JetStreamError conflictWithEarlier(Message message, PublishHeaders asked) {
        String expectedSubject = asked.expectedSubject() == null ? message.subject() : asked.expectedSubject();
        if ((asked.expectedLastSequence() != null && messages > 0)
                || (asked.expectedLastSubjectSequence() != null
                        && subjects.keySet().stream().anyMatch(SubjectFilter.of(List.of(expectedSubject))))) {
            return JetStreamErrors.WRONG_LAST_SEQUENCE_IN_BATCH;
        }
        if (("all".equals(asked.rollup()) && messages > 0)
                || ("sub".equals(asked.rollup()) && subjects.containsKey(message.subject()))) {
            return JetStreamErrors.GENERIC_10111.with("err", "batch rollup " + asked.rollup() + " invalid");
        }
        return subjects.containsKey(ScheduleHeaders.value(message.headers(), ScheduleHeaders.SCHEDULER))
                ? JetStreamErrors.SCHEDULER_INVALID.about("the batch itself writes to that subject")
                : null;
    }

    private @Nullable JetStreamError add(Message message, PublishHeaders asked) {
        messages++;
        bytes += stream.sizeOf(message.subject(), stream.expiry().withMinimumTtl(message.headers()), message.payload());
        int ofSubject = subjects.merge(message.subject(), 1, Integer::sum);
        if (config.discard() != Discard.NEW) {
            return null;
        }
        if (exceeds(stream.messages() + messages, config.maxMessages())) {
            return JetStreamErrors.GENERIC_10077.with("err", "maximum messages exceeded");
        }
        if (exceeds(stream.bytes() + bytes, config.maxBytes())) {
            return JetStreamErrors.GENERIC_10077.with("err", "maximum bytes exceeded");
        }
        boolean subjectFull = config.discardNewPerSubject()
                && asked.rollup() == null
                && exceeds(stream.countOf(message.subject()) + ofSubject, config.maxMessagesPerSubject());
        return subjectFull ? JetStreamErrors.GENERIC_10077.with("err", "maximum messages per subject exceeded") : null;
    }

    private static boolean exceeds(long value, long limit) {
        return limit > 0 && value > limit;
    }
}
