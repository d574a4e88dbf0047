package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.contract.MqttPublishRequest.Published;
import dev.stationmaster.gateway.contract.MessageTiming;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.TopicPublishRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// What the producer is to send.
///
/// @param isTemplate whether the gaps of a template are filled in
/// @param perSecond at most; a slow cluster gets fewer
public record Sending(MessageDraft draft, boolean isTemplate, int times, int perSecond, MessageTiming timing) {
    public static final int TIMES_MAX = 100_000;
    public static final int PER_SECOND_MAX = 1_000;

    public Sending(MessageDraft draft, boolean isTemplate, int times, int perSecond) {
        this(draft, isTemplate, times, perSecond, MessageTiming.NONE);
    }

    public Sending withHeaders(Map<String, String> headers) {
        MessageDraft changed = new MessageDraft(
                draft.text(),
                headers,
                draft.key(),
                draft.messageId(),
                draft.partition(),
                draft.subject(),
                draft.topic(),
                draft.retain());
        return new Sending(changed, isTemplate, times, perSecond, timing);
    }

    /// The message of a number, from 1.
    public MessageDraft message(long number, Clock clock) {
        return isTemplate
                ? draft.map(text -> new String(MessageTemplate.of(text, clock).fill(number), StandardCharsets.UTF_8))
                : draft;
    }

    /// Whether `text` has placeholders that are expanded for each message.
    public boolean expands(String text) {
        return isTemplate && MessageTemplate.of(text, Clock.systemUTC()).hasGaps();
    }

    /// Sends them one after the other and returns where the last one is stored. Stops at the first duplicate.
    public Published to(ConsoleLink cluster, String station, Clock clock, ProgressListener progress)
            throws InterruptedException {
        long begun = System.nanoTime();
        for (int number = 1; ; number++) {
            Published stored;
            try {
                stored = send(cluster, station, message(number, clock), number > 1);
            } catch (LinkException failure) {
                throw number == 1 ? failure : brokenOff(failure, number - 1);
            }
            if (number == times || stored.duplicate()) {
                return stored;
            }
            progress.report((double) number / times, number + " / " + times);
            long due = begun + number * TimeUnit.SECONDS.toNanos(1) / perSecond;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
    }

    private Published send(ConsoleLink cluster, String station, MessageDraft message, boolean isRepeated) {
        if (!draft.topic().isEmpty()) {
            return cluster.publish(new TopicPublishRequest(
                    message.topic(),
                    message.retain(),
                    null,
                    message.text(),
                    message.headers(),
                    emptyToNull(message.messageId()),
                    timing.equals(MessageTiming.NONE) ? null : timing,
                    isRepeated));
        }
        ProduceRequest.Produced stored = cluster.produce(station, request(message, isRepeated));
        return new Published(station, stored.partition(), stored.sequence(), stored.duplicate());
    }

    private ProduceRequest request(MessageDraft message, boolean isRepeated) {
        return new ProduceRequest(
                null,
                message.text(),
                message.headers(),
                message.partition() == 0 ? null : message.partition(),
                isRepeated ? Boolean.TRUE : null,
                emptyToNull(message.key()),
                emptyToNull(message.messageId()),
                emptyToNull(message.subject()),
                timing.equals(MessageTiming.NONE) ? null : timing);
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private LinkException brokenOff(LinkException failure, int stored) {
        return LinkException.refused(
                failure.problem().code(),
                failure.problem().message() + "; " + stored + " of " + times
                        + " messages were stored before the failure");
    }
}
