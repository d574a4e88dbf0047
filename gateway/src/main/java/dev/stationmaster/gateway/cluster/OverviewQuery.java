package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.OverviewView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.group.GroupsQuery;
import dev.stationmaster.gateway.history.Figure;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.gateway.history.Lines;
import dev.stationmaster.gateway.history.Series;
import dev.stationmaster.gateway.station.StationsQuery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/overview`. Thread-safe.
public final class OverviewQuery {
    private static final int RECENT_SECONDS = 900;
    private static final int RECENT_STEP_SECONDS = 15;

    private static final Comparator<StationsView.Row> BUSIEST_FIRST = Comparator.<StationsView.Row, Double>comparing(
                    row -> row.inPerSecond() == null ? 0 : row.inPerSecond())
            .reversed()
            .thenComparing(StationsView.Row::name);

    private final ClusterQuery cluster;
    private final StationsQuery stations;
    private final GroupsQuery groups;
    private final History history;
    private volatile Known known = new Known(0, List.of(), null);

    /// What was read of the history for some stations, good until the next step is over.
    private record Known(long step, List<String> names, OverviewView.@Nullable Recent recent) {}

    public OverviewQuery(ClusterQuery cluster, StationsQuery stations, GroupsQuery groups, History history) {
        this.cluster = cluster;
        this.stations = stations;
        this.groups = groups;
        this.history = history;
    }

    public OverviewView view(Rights rights) {
        ClusterView whole = cluster.view(rights);
        List<StationsView.Row> rows = StationsView.all(after -> stations.view(after, StationsQuery.LIMIT_MAX, rights))
                .stations();
        List<StationsView.Row> busiest = rows.stream()
                .sorted(BUSIEST_FIRST)
                .limit(OverviewView.STATIONS_MAX)
                .toList();
        List<GroupsView.Row> troubled = groups.view(Optional.empty(), GroupsQuery.LIMIT_MAX, rights).groups().stream()
                .filter(row -> row.diagnosis().kind().needsSomebody())
                .toList();
        return new OverviewView(
                whole.name(),
                whole.state(),
                whole.sentence(),
                whole.trouble(),
                whole.nodes(),
                whole.totals(),
                troubled.stream().limit(OverviewView.GROUPS_MAX).toList(),
                troubled.size(),
                busiest,
                rows.size(),
                recent(busiest.stream().map(StationsView.Row::name).sorted().toList()),
                whole.ageMillis());
    }

    private OverviewView.Recent recent(List<String> names) {
        long step = history.newestSecond() / RECENT_STEP_SECONDS;
        Known before = known;
        if (before.recent != null && before.step == step && before.names.equals(names)) {
            return before.recent;
        }
        OverviewView.Recent recent = read(names);
        known = new Known(step, names, recent);
        return recent;
    }

    private OverviewView.Recent read(List<String> names) {
        List<Series> wanted = new ArrayList<>(
                Stream.of(Figure.CLUSTER_IN, Figure.CLUSTER_OUT, Figure.CLUSTER_LAG, Figure.CLUSTER_DEAD_LETTERS)
                        .map(Series::of)
                        .toList());
        names.forEach(name -> wanted.add(Series.of(Figure.STATION_IN, name)));
        Lines lines = history.read(wanted, RECENT_SECONDS).inStepsOf(RECENT_STEP_SECONDS);
        Map<String, List<@Nullable Double>> byStation = new LinkedHashMap<>();
        names.forEach(name -> byStation.put(name, lines.of(Series.of(Figure.STATION_IN, name))));
        return new OverviewView.Recent(
                lines.stepMillis(),
                lines.endMillis(),
                lines.of(Series.of(Figure.CLUSTER_IN)),
                lines.of(Series.of(Figure.CLUSTER_OUT)),
                lines.of(Series.of(Figure.CLUSTER_LAG)),
                lines.of(Series.of(Figure.CLUSTER_DEAD_LETTERS)),
                byStation);
    }
}
