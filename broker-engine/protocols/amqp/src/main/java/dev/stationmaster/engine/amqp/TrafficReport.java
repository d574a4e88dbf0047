package dev.stationmaster.engine.amqp;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The traffic of the exchanges on one node, or the sum of several. Names are qualified. Sent between nodes as JSON.
///
/// @param edges those that were used within the last minute
/// @param hasAllEdges false if only the busiest are listed
record TrafficReport(Map<String, Counts> exchanges, List<EdgeRate> edges, boolean hasAllEdges) {
    static final TrafficReport NONE = new TrafficReport(Map.of(), List.of(), true);

    /// Selects what a node reports.
    ///
    /// @param vhost null for only the exchanges with recent drops, of all virtual hosts and without edges
    record Request(@Nullable String vhost) {
        static final Request ALL_HOSTS = new Request("");
    }

    /// Of one exchange.
    ///
    /// @param unroutable all since the node's start; null if there was none
    /// @param recentDrops null if there was none lately
    record Counts(
            long received,
            double perSecond,
            long dropped,
            @Nullable Unroutable unroutable,
            @Nullable Unroutable recentDrops) {
        static final Counts NONE = new Counts(0, 0, 0, null, null);

        Counts plus(Counts other) {
            return new Counts(
                    received + other.received,
                    perSecond + other.perSecond,
                    dropped + other.dropped,
                    Unroutable.sum(unroutable, other.unroutable),
                    Unroutable.sum(recentDrops, other.recentDrops));
        }
    }

    /// Some unroutable messages, with the routing key of the latest.
    record Unroutable(long count, long firstMillis, long lastMillis, String lastKey) {
        /// Of two at the same time, the second counts as the later.
        static @Nullable Unroutable sum(@Nullable Unroutable one, @Nullable Unroutable other) {
            if (one == null || other == null) {
                return one == null ? other : one;
            }
            Unroutable later = one.lastMillis > other.lastMillis ? one : other;
            return new Unroutable(
                    one.count + other.count,
                    Math.min(one.firstMillis, other.firstMillis),
                    later.lastMillis,
                    later.lastKey);
        }
    }

    record EdgeRate(RouteEdge edge, double perSecond) {}

    static TrafficReport sum(List<TrafficReport> reports) {
        Map<String, Counts> exchanges = new HashMap<>();
        reports.forEach(
                report -> report.exchanges.forEach((name, counts) -> exchanges.merge(name, counts, Counts::plus)));
        return new TrafficReport(
                exchanges,
                reports.stream().flatMap(report -> report.edges.stream()).toList(),
                reports.stream().allMatch(TrafficReport::hasAllEdges));
    }

    Counts countsOf(String exchange) {
        return exchanges.getOrDefault(exchange, Counts.NONE);
    }

    Map<RouteEdge, Double> ratesByEdge() {
        return edges.stream().collect(Collectors.toMap(EdgeRate::edge, EdgeRate::perSecond, Double::sum));
    }
}
