package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Everything that one scrape is made from.
///
/// @param problems empty if the checks did not finish in time
record ClusterReading(
        Picture picture,
        DatabaseProbe.Reading database,
        List<MonitorReading> monitors,
        Optional<AttentionView> problems) {
    static final String ACCOUNT = "$memphis";

    /// Longer than for nodes and groups, because the stations of a large cluster are polled only every few seconds.
    private static final long STATIONS_AGE_MILLIS_MAX = 10_000;

    /// Until then, a gateway that is itself slow is as likely as nodes that are down.
    private static final Duration SILENCE_MIN = Duration.ofSeconds(10);

    /// Nodes and groups; empty while their state is unknown. An outdated report shows all nodes as down only if no
    /// monitoring port responds either.
    Optional<ClusterReply> knownCluster() {
        if (picture.isCurrent()) {
            return picture.lastCluster();
        }
        boolean areAllDown = picture.clusterAge().compareTo(SILENCE_MIN) >= 0
                && monitors.stream().noneMatch(MonitorReading::isUp);
        return areAllDown ? picture.cluster() : Optional.empty();
    }

    /// A count that the node keeps since its start.
    Count sinceStart(ClusterReply.Node node, long value) {
        Long uptime = node.uptimeMs();
        return new Count(value, uptime == null ? 0 : picture.sample().atMillis() - uptime);
    }

    boolean hasCurrentStations() {
        return picture.sample().stations().isPresent() && picture.ageMillis() < STATIONS_AGE_MILLIS_MAX;
    }

    /// Stations and plain streams; none if their figures are outdated.
    List<StationFigures> currentStations() {
        return hasCurrentStations() ? picture.all() : List.of();
    }
}
