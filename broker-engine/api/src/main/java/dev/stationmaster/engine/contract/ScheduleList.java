package dev.stationmaster.engine.contract;

import java.util.List;

/// The response to a [ScheduleListRequest].
///
/// @param result as for a page of messages; the other fields are valid only if it is `READ`
/// @param total pending schedules of the stream
public record ScheduleList(BrowsePage.Result result, long total, List<Entry> schedules) {
    /// One pending schedule. The texts are empty if its record is damaged.
    ///
    /// @param sequence of the message that holds the schedule
    /// @param schedule its `Nats-Schedule` header
    /// @param timeZone `""` for UTC
    /// @param nextNanos time of the next occurrence since 1970; 0 while it is being computed
    public record Entry(
            long sequence,
            String subject,
            String target,
            String schedule,
            String timeZone,
            long nextNanos,
            long createdNanos,
            long payloadBytes) {}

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
