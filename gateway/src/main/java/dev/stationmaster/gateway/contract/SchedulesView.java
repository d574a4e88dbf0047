package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Objects;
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
            String holdReason) {
        public Schedule {
            // Absent in the JSON of earlier releases.
            holdReason = Objects.requireNonNullElse(holdReason, "");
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

        public MessagePlace place() {
            return new MessagePlace(partition, sequence);
        }

        /// The rule for display, such as `once`, `@every 60s` or `0 0 9 * * * (Europe/Berlin)`.
        public String describe() {
            if (schedule.startsWith("@at ")) {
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
                        holdReason);
            }
        }
    }

    public SchedulesView {
        schedules = List.copyOf(schedules);
        missing = List.copyOf(missing);
    }
}
