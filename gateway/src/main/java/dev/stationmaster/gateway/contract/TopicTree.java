package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/topics/tree`: some consecutive rows of the topic tree. All counts are of the matching topics that
/// the caller may read.
///
/// @param offset the index of the first of `rows`
/// @param rowCount of the whole tree, as it is expanded
/// @param selectedRow the index of the query's `selected`; null if it has no row
/// @param perSecond of all topics; null if unknown
public record TopicTree(
        List<Row> rows,
        int offset,
        int rowCount,
        @Nullable Integer selectedRow,
        long topics,
        long retained,
        @Nullable Double perSecond,
        TopicCoverage coverage) {
    public static final int ROWS_MAX = 500;

    /// Every member is optional.
    ///
    /// @param filter an MQTT filter if it has a wildcard, or else text that a topic must contain, ignoring case
    /// @param retained whether to leave out the topics without a retained message
    /// @param expandAll whether rows are expanded unless they are in `toggled`
    /// @param toggled the paths of the expanded rows, or with `expandAll` of the collapsed ones
    /// @param limit 1 to [#ROWS_MAX]; 100 by default
    public record Query(
            @Nullable String filter,
            @Nullable Boolean retained,
            @Nullable Boolean expandAll,
            @Nullable List<String> toggled,
            @Nullable String selected,
            @Nullable Integer offset,
            @Nullable Integer limit) {}

    /// A topic, a level with topics below it, or both.
    ///
    /// @param path with all levels above it
    /// @param topic whether the path itself has a stored or retained message
    /// @param perSecond of the path and all below it, over the last 20 to 30 seconds; null if unknown
    /// @param value the last message; null if there is none, or it could not be read
    public record Row(
            String path,
            boolean expanded,
            boolean topic,
            boolean retained,
            long topicsBelow,
            long retainedBelow,
            @Nullable Double perSecond,
            @Nullable TopicValue value) {

        public Row withValue(@Nullable TopicValue next) {
            return new Row(path, expanded, topic, retained, topicsBelow, retainedBelow, perSecond, next);
        }
    }

    public TopicTree withRows(List<Row> next) {
        return new TopicTree(next, offset, rowCount, selectedRow, topics, retained, perSecond, coverage);
    }
}
