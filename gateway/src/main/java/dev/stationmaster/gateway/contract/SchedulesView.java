package dev.stationmaster.gateway.contract;

import java.util.List;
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
    public record Schedule(
            int partition,
            long sequence,
            String schedule,
            String timeZone,
            @Nullable Long nextMillis,
            long createdMillis,
            long payloadBytes,
            String subject,
            String target) {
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
    }

    public SchedulesView {
        schedules = List.copyOf(schedules);
        missing = List.copyOf(missing);
    }
}
