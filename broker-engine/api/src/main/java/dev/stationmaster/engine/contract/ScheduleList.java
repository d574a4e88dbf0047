package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The response to a [ScheduleListRequest].
///
/// @param result as for a page of messages; the other fields are valid only if it is `READ`
/// @param total pending schedules of the stream
/// @param schedules may be fewer than were asked for, although more follow
public record ScheduleList(BrowsePage.Result result, long total, List<Entry> schedules) {
    /// One pending schedule. The texts are empty if its record is damaged.
    ///
    /// @param sequence of the message that holds the schedule
    /// @param schedule its `Nats-Schedule` header
    /// @param timeZone `""` for UTC
    /// @param nextNanos time of the next occurrence since 1970; 0 while it is being computed
    /// @param holdReason why it does not publish; `""` if it does
    /// @param payload base64 of its first 512 bytes; null from a node of an earlier release, and if it is damaged
    /// @param author the user who made it, or `""`; null from a node of an earlier release, and if it is damaged
    public record Entry(
            long sequence,
            String subject,
            String target,
            String schedule,
            String timeZone,
            long nextNanos,
            long createdNanos,
            long payloadBytes,
            String holdReason,
            @Nullable String payload,
            @Nullable String author) {
        public Entry {
            // Absent in the JSON of earlier releases.
            holdReason = Objects.requireNonNullElse(holdReason, "");
        }

        /// Without `author`.
        public Entry(
                long sequence,
                String subject,
                String target,
                String schedule,
                String timeZone,
                long nextNanos,
                long createdNanos,
                long payloadBytes,
                String holdReason,
                @Nullable String payload) {
            this(
                    sequence,
                    subject,
                    target,
                    schedule,
                    timeZone,
                    nextNanos,
                    createdNanos,
                    payloadBytes,
                    holdReason,
                    payload,
                    null);
        }

        public Entry(
                long sequence,
                String subject,
                String target,
                String schedule,
                String timeZone,
                long nextNanos,
                long createdNanos,
                long payloadBytes) {
            this(sequence, subject, target, schedule, timeZone, nextNanos, createdNanos, payloadBytes, "");
        }

        public Entry(
                long sequence,
                String subject,
                String target,
                String schedule,
                String timeZone,
                long nextNanos,
                long createdNanos,
                long payloadBytes,
                String holdReason) {
            this(
                    sequence,
                    subject,
                    target,
                    schedule,
                    timeZone,
                    nextNanos,
                    createdNanos,
                    payloadBytes,
                    holdReason,
                    null);
        }

        /// Starts with empty texts and zeros.
        public static Builder builder() {
            return new Builder();
        }

        /// Builds a value of [Entry].
        public static final class Builder {
            private long sequence;
            private String subject = "";
            private String target = "";
            private String schedule = "";
            private String timeZone = "";
            private long nextNanos;
            private long createdNanos;
            private long payloadBytes;
            private String holdReason = "";
            private @Nullable String payload;
            private @Nullable String author;

            private Builder() {}

            public Builder sequence(long value) {
                sequence = value;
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

            public Builder schedule(String value) {
                schedule = value;
                return this;
            }

            public Builder timeZone(String value) {
                timeZone = value;
                return this;
            }

            public Builder nextNanos(long value) {
                nextNanos = value;
                return this;
            }

            public Builder createdNanos(long value) {
                createdNanos = value;
                return this;
            }

            public Builder payloadBytes(long value) {
                payloadBytes = value;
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

            public Builder author(String value) {
                author = value;
                return this;
            }

            public Entry build() {
                return new Entry(
                        sequence,
                        subject,
                        target,
                        schedule,
                        timeZone,
                        nextNanos,
                        createdNanos,
                        payloadBytes,
                        holdReason,
                        payload,
                        author);
            }
        }
    }

    public ScheduleList {
        schedules = List.copyOf(schedules);
    }

    public ScheduleList(long total, List<Entry> schedules) {
        this(BrowsePage.Result.READ, total, schedules);
    }

    public static ScheduleList without(BrowsePage.Result result) {
        return new ScheduleList(result, 0, List.of());
    }
}
