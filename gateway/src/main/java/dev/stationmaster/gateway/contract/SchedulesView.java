package dev.stationmaster.gateway.contract;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A page of the pending schedules of a station or NATS stream, ordered by their next time.
///
/// @param total of the partitions that responded; a lower bound unless `missing` is empty
/// @param missing the partitions that could not be read
public record SchedulesView(List<Schedule> schedules, long total, List<Integer> missing) {
    public static final int LIMIT_MAX = 200;

    /// How far the list can be paged.
    public static final int DEPTH_MAX = 10_000;

    /// @param sequence of the message that holds the schedule
    /// @param schedule its `Nats-Schedule` header, such as `@every 60s`; `""` if the record is corrupt
    /// @param timeZone of a cron expression; `""` for UTC
    /// @param nextMillis null while the broker computes it
    /// @param subject what it was published to, in a NATS stream; `""` in a station
    /// @param target where it publishes to, in a NATS stream; `""` in a station
    /// @param holdReason why it does not publish, such as a deleted author; `""` if it does
    /// @param payload base64 of its first 512 bytes; null if unknown, and for a longer Protobuf or Avro payload
    /// @param fields the payload decoded by the station's Protobuf or Avro schema; otherwise null
    /// @param topic the MQTT topic of its messages; `""` for none, and in an ack-based station
    public record Schedule(
            int partition,
            long sequence,
            String schedule,
            String timeZone,
            @Nullable Long nextMillis,
            long createdMillis,
            long payloadBytes,
            String subject,
            String target,
            String holdReason,
            @Nullable String payload,
            @Nullable PayloadFields fields,
            String topic) {
        public Schedule {
            // Absent in the JSON of earlier releases.
            holdReason = Objects.requireNonNullElse(holdReason, "");
            topic = Objects.requireNonNullElse(topic, "");
        }

        public Schedule(
                int partition,
                long sequence,
                String schedule,
                String timeZone,
                @Nullable Long nextMillis,
                long createdMillis,
                long payloadBytes,
                String subject,
                String target) {
            this(partition, sequence, schedule, timeZone, nextMillis, createdMillis, payloadBytes, subject, target, "");
        }

        public Schedule(
                int partition,
                long sequence,
                String schedule,
                String timeZone,
                @Nullable Long nextMillis,
                long createdMillis,
                long payloadBytes,
                String subject,
                String target,
                String holdReason) {
            this(
                    partition,
                    sequence,
                    schedule,
                    timeZone,
                    nextMillis,
                    createdMillis,
                    payloadBytes,
                    subject,
                    target,
                    holdReason,
                    null,
                    null,
                    "");
        }

        /// Without `topic`.
        public Schedule(
                int partition,
                long sequence,
                String schedule,
                String timeZone,
                @Nullable Long nextMillis,
                long createdMillis,
                long payloadBytes,
                String subject,
                String target,
                String holdReason,
                @Nullable String payload,
                @Nullable PayloadFields fields) {
            this(
                    partition,
                    sequence,
                    schedule,
                    timeZone,
                    nextMillis,
                    createdMillis,
                    payloadBytes,
                    subject,
                    target,
                    holdReason,
                    payload,
                    fields,
                    "");
        }

        /// Whether it publishes a single message.
        public boolean publishesOnce() {
            return schedule.startsWith("@at ");
        }

        /// The start of the payload as text, decoded if a schema applies; empty if unknown.
        public Optional<String> preview() {
            return Optional.ofNullable(payload)
                    .map(head -> new String(PayloadFields.readable(head, fields), StandardCharsets.UTF_8));
        }

        public Schedule withPayload(@Nullable String head, @Nullable PayloadFields decoded) {
            return new Schedule(
                    partition,
                    sequence,
                    schedule,
                    timeZone,
                    nextMillis,
                    createdMillis,
                    payloadBytes,
                    subject,
                    target,
                    holdReason,
                    head,
                    decoded,
                    topic);
        }

        public MessagePlace place() {
            return new MessagePlace(partition, sequence);
        }

        /// The rule for display, such as `once`, `@every 60s` or `0 0 9 * * * (Europe/Berlin)`.
        public String describe() {
            if (publishesOnce()) {
                return "once";
            }
            return timeZone.isEmpty() ? schedule : schedule + " (" + timeZone + ")";
        }

        /// Starts with empty texts and zeros.
        public static Builder builder() {
            return new Builder();
        }

        /// Builds a value of [Schedule].
        public static final class Builder {
            private int partition;
            private long sequence;
            private String schedule = "";
            private String timeZone = "";
            private @Nullable Long nextMillis;
            private long createdMillis;
            private long payloadBytes;
            private String subject = "";
            private String target = "";
            private String holdReason = "";
            private @Nullable String payload;
            private @Nullable PayloadFields fields;
            private String topic = "";

            private Builder() {}

            public Builder partition(int value) {
                partition = value;
                return this;
            }

            public Builder sequence(long value) {
                sequence = value;
                return this;
            }

            public Builder schedule(String value) {
                schedule = value;
                return this;
            }

            public Builder timeZone(String value) {
                timeZone = value;
                return this;
            }

            public Builder nextMillis(@Nullable Long value) {
                nextMillis = value;
                return this;
            }

            public Builder createdMillis(long value) {
                createdMillis = value;
                return this;
            }

            public Builder payloadBytes(long value) {
                payloadBytes = value;
                return this;
            }

            public Builder subject(String value) {
                subject = value;
                return this;
            }

            public Builder target(String value) {
                target = value;
                return this;
            }

            public Builder holdReason(String value) {
                holdReason = value;
                return this;
            }

            public Builder payload(@Nullable String value) {
                payload = value;
                return this;
            }

            public Builder fields(@Nullable PayloadFields value) {
                fields = value;
                return this;
            }

            public Builder topic(String value) {
                topic = value;
                return this;
            }

            public Schedule build() {
                return new Schedule(
                        partition,
                        sequence,
                        schedule,
                        timeZone,
                        nextMillis,
                        createdMillis,
                        payloadBytes,
                        subject,
                        target,
                        holdReason,
                        payload,
                        fields,
                        topic);
            }
        }
    }

    /// The result of sending a schedule now.
    ///
    /// @param sequence of the published message
    /// @param isPending whether the schedule remains, as a repeating one does
    public record Sent(int partition, long sequence, boolean isPending) {}

    public SchedulesView {
        schedules = List.copyOf(schedules);
        missing = List.copyOf(missing);
    }
}
