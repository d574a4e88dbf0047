package dev.stationmaster.gateway.contract;

import java.util.List;

/// `GET /api/console/topics/history`: the values of a numeric field in the stored messages of a topic.
///
/// @param points from old to new; messages without the number have none
/// @param truncated whether older messages of the range were not read
public record TopicSeries(List<Point> points, boolean truncated) {
    public static final int MESSAGES_MAX = 10_000;

    /// The value of one message.
    public record Point(long storedMillis, double value) {}
}
