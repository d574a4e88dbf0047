package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.RetainedRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A topic with the parts of it that a caller may read.
///
/// @param partitions with stored messages; more than one if it has moved to another station
/// @param perSecond NaN if unknown
record KnownTopic(
        String name, List<TopicPartition> partitions, RetainedRequests.@Nullable Change retained, double perSecond) {
    static @Nullable Double knownRate(double perSecond) {
        return Double.isNaN(perSecond) ? null : perSecond;
    }
}
