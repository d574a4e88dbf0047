package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/topics`: topics in the order of the tree.
///
/// @param total how many match, on all pages
/// @param next the `after` of the next page; null on the last
public record TopicList(
        List<Entry> topics, long total, @Nullable String next, TopicCoverage coverage) {
    /// One topic.
    ///
    /// @param perSecond over the last 20 to 30 seconds; null if unknown
    /// @param value the last message, or the retained one if only those are listed; null if it could not be read
    public record Entry(
            String topic,
            boolean retained,
            @Nullable Double perSecond,
            @Nullable TopicValue value) {}
}
