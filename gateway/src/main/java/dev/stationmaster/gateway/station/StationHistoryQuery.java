package dev.stationmaster.gateway.station;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.StationHistoryView;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import java.util.Set;
import java.util.stream.Collectors;

/// `GET /api/console/history/stations/{name}`.
public final class StationHistoryQuery {
    private static final int EVENTS_MAX = 500;

    private final Watch watch;
    private final History history;
    private final Events events;

    public StationHistoryQuery(Watch watch, History history, Events events) {
        this.watch = watch;
        this.history = history;
        this.events = events;
    }

    /// @param seconds how far back
    /// @throws Refusal `UNKNOWN`
    public StationHistoryView view(String name, long seconds, Rights rights) {
        StationFigures station = watch.lookFor(name, seen -> seen.station(name).isPresent())
                .station(name)
                .orElseThrow(() -> Refusal.unknownStation(name));
        StationLines lines = StationLines.of(history, station, seconds);
        Set<String> raftGroups =
                station.partitions().stream().map(on -> on.partition().group()).collect(Collectors.toSet());
        long from = lines.all().startMillis();
        return new StationHistoryView(
                lines.all().stepMillis(),
                lines.all().endMillis(),
                lines.in(),
                lines.out(),
                lines.parts(),
                events.newest(
                        EVENTS_MAX,
                        event -> event.atMillis() >= from
                                && concerns(event, station.name(), raftGroups)
                                && rights.maySee(event)));
    }

    private static boolean concerns(EventView event, String station, Set<String> raftGroups) {
        EventView.About about = event.about();
        return station.equals(about.station()) || (about.raftGroup() != null && raftGroups.contains(about.raftGroup()));
    }
}
