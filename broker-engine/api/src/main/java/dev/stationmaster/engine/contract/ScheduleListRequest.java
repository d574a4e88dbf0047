package dev.stationmaster.engine.contract;

/// Asks the leader of a stream for its pending schedules, ordered by their next time; a [ScheduleList] is the response.
/// Sent on [#SUBJECTS] followed by the stream's name.
///
/// @param offset how many schedules to skip; with `limit` at most [#DEPTH_MAX]
/// @param limit 1 to [#LIMIT_MAX]
public record ScheduleListRequest(int offset, int limit) {
    public static final String SUBJECTS = "$SM.API.SCHEDULES.";
    public static final int LIMIT_MAX = 200;
    public static final int DEPTH_MAX = 10_000;

    public ScheduleListRequest {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("limit must be between 1 and " + LIMIT_MAX + ", but is " + limit);
        }
        if (offset < 0 || offset > DEPTH_MAX - limit) {
            throw new IllegalArgumentException(
                    "offset must be between 0 and " + (DEPTH_MAX - limit) + ", but is " + offset);
        }
    }
}
