package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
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

    boolean hasCurrentStations() {
        return picture.sample().stations().isPresent() && picture.ageMillis() < STATIONS_AGE_MILLIS_MAX;
    }

    /// Stations and plain streams; none if their figures are outdated.
    List<StationFigures> currentStations() {
        return hasCurrentStations() ? picture.all() : List.of();
    }
}
