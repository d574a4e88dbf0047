package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.StationsView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// The nodes, stations, groups and buckets that the palette offers. Confined to the FX thread.
final class PaletteTargets {
    private final Desk desk;
    private final ShellModel cluster;
    private final Function<StationsView.Row, List<Deed>> stationDeeds;
    private final Set<String> loading = new HashSet<>();
    private List<StationsView.Row> stations = List.of();
    private List<GroupsView.Row> groups = List.of();
    private List<BucketsView.Bucket> buckets = List.of();

    PaletteTargets(Desk desk, ShellModel cluster, Function<StationsView.Row, List<Deed>> stationDeeds) {
        this.desk = desk;
        this.cluster = cluster;
        this.stationDeeds = stationDeeds;
    }

    /// Reads the lists in the background, and calls `onLoaded` after each.
    void load(Runnable onLoaded) {
        if (!desk.session().connected()) {
            return;
        }
        ConsoleLink link = desk.session().link();
        load("stations", _ -> link.stations(), this::setStations, onLoaded);
        load("groups", _ -> link.groups(), view -> groups = view.groups(), onLoaded);
        load("buckets", _ -> link.buckets().list(), view -> buckets = view.buckets(), onLoaded);
    }

    private void setStations(StationsView view) {
        stations = view.stations().stream()
                .sorted(Comparator.comparing(StationsView.Row::name))
                .toList();
    }

    private <T> void load(String name, BackgroundTask.Work<T> read, Consumer<T> keep, Runnable onLoaded) {
        if (loading.add(name)) {
            desk.runner()
                    .run(BackgroundTask.quiet("list the " + name, read)
                            .onSuccess(keep.andThen(_ -> onLoaded.run()))
                            // The last list stays; the status bar reports a cluster that does not respond.
                            .onFailure(_ -> {})
                            .onFinished(() -> loading.remove(name)));
        }
    }

    /// The names of each target. The cluster is one target without a name.
    List<List<String>> of(ScreenCommand.Scope scope) {
        return switch (scope) {
            case CLUSTER -> List.of(List.of());
            case NODE ->
                cluster.state().best().stream()
                        .flatMap(view -> view.nodes().stream())
                        .map(node -> List.of(String.valueOf(node.id())))
                        .toList();
            case STATION -> stations.stream().map(row -> List.of(row.name())).toList();
            case GROUP ->
                groups.stream().map(row -> List.of(row.station(), row.group())).toList();
            case KEY_VALUE -> buckets(BucketKind.KEY_VALUE);
            case OBJECT_STORE -> buckets(BucketKind.OBJECT_STORE);
        };
    }

    private List<List<String>> buckets(BucketKind kind) {
        return buckets.stream()
                .filter(bucket -> bucket.kind() == kind)
                .map(bucket -> List.of(bucket.name()))
                .toList();
    }

    List<Deed> deedsOfStation(String name) {
        return stations.stream()
                .filter(row -> row.name().equals(name))
                .flatMap(row -> stationDeeds.apply(row).stream())
                .toList();
    }
}
