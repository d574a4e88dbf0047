package dev.stationmaster.desktop.feature.stations;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// All stations, filtered and sorted as the user asked, and what can be done to them.
public final class StationsModel extends LiveModel<StationsView> {
    private final Supplier<ConsoleLink> link;
    private final StringProperty filter = new SimpleStringProperty(this, "filter", "");
    private Comparator<Row> order = StationColumns.BY_NAME;

    public StationsModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        filter.subscribe(typed -> republish());
    }

    public StringProperty filterProperty() {
        return filter;
    }

    public void sortBy(Comparator<Row> next) {
        order = next;
        republish();
    }

    Comparator<Row> order() {
        return order;
    }

    /// The rows to show, in order.
    public List<Row> rows(StationsView view) {
        return view.stations().stream()
                .filter(StationFilter.of(filter.get()))
                .sorted(order)
                .toList();
    }

    /// The names of all stations known.
    public List<String> names() {
        return state().best()
                .map(view -> view.stations().stream().map(Row::name).sorted().toList())
                .orElse(List.of());
    }

    /// Creates a station; `done` hears its name, `failed` why not.
    public void create(StationRequest request, Consumer<String> done, Consumer<Throwable> failed) {
        String name = String.valueOf(request.name());
        once("create " + name, link -> link.createStation(request), () -> done.accept(name), failed);
    }

    /// The cluster's defaults for new stations. `done` is not called if they cannot be read.
    void defaults(Consumer<StationDefaultsView> done) {
        ConsoleLink cluster = link.get();
        once("station defaults", progress -> cluster.stationDefaults(), done, failure -> {});
    }

    /// The settings of a station as they are now.
    void settings(String name, Consumer<StationView.Settings> done, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        once("look at " + name, progress -> cluster.station(name).settings(), done, failed);
    }

    /// Changes a station, or says what that would remove.
    void change(String name, StationChange change, Consumer<StationChange.Done> done, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        String what = Boolean.TRUE.equals(change.dryRun()) ? "try to change " : "change ";
        once(what + name, progress -> cluster.changeStation(name, change), done, failed);
    }

    public void remove(String name, Runnable done, Consumer<Throwable> failed) {
        once("remove " + name, link -> link.removeStation(name), done, failed);
    }

    public void purge(String name, Runnable done, Consumer<Throwable> failed) {
        once("purge " + name, link -> link.purgeStation(name), done, failed);
    }

    private void once(String what, Consumer<ConsoleLink> call, Runnable done, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        once(
                what,
                progress -> {
                    call.accept(cluster);
                    return what;
                },
                value -> done.run(),
                failed);
    }

    @Override
    protected BackgroundTask.Work<StationsView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.stations();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(StationsView view) {
        if (view.stations().isEmpty()) {
            return ViewState.Reason.NONE_EXIST;
        }
        return view.stations().stream().noneMatch(StationFilter.of(filter.get())) ? ViewState.Reason.NONE_MATCH : null;
    }

    @Override
    protected List<String> missing(StationsView view) {
        return view.missing();
    }
}
