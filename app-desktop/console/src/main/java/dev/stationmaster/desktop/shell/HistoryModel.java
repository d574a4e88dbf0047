package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The history of a station and its groups over the range that the user has chosen.
public final class HistoryModel extends LiveModel<HistoryModel.Snapshot> {
    static final List<Duration> RANGES =
            List.of(Duration.ofMinutes(5), Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(7));

    public record Snapshot(StationHistoryView view, Duration range) {
        public ChartData.Times times() {
            return new ChartData.Times(view.endMillis(), view.stepMillis(), range.toMillis());
        }

        /// The events of the station, without those of other groups.
        public List<ChartData.Event> events(String group) {
            return events(event ->
                    event.about().group() == null || group.equals(event.about().group()));
        }

        /// The events of one group, and the changes of its station and partitions, such as a new leader.
        public List<ChartData.Event> groupEvents(String group) {
            return events(event -> group.equals(event.about().group())
                    || event.about().raftGroup() != null
                    || event.kind() == EventKind.LEADER
                    || event.kind() == EventKind.STATION_CHANGED);
        }

        private List<ChartData.Event> events(Predicate<EventView> filter) {
            return view.events().stream()
                    .filter(filter)
                    .map(event -> new ChartData.Event(event.atMillis(), StationName.textOf(event)))
                    .toList();
        }

        /// Empty series for a group without history.
        public StationHistoryView.Lag parts(String group) {
            return view.groups().getOrDefault(group, new StationHistoryView.Lag(List.of(), List.of(), List.of()));
        }

        /// Undelivered plus unacknowledged messages.
        public List<@Nullable Double> lag(String group) {
            StationHistoryView.Lag parts = parts(group);
            List<@Nullable Double> lag = new ArrayList<>();
            for (int i = 0; i < parts.undelivered().size(); i++) {
                Double undelivered = parts.undelivered().get(i);
                Double unacknowledged = parts.ackPending().get(i);
                lag.add(undelivered == null || unacknowledged == null ? null : (Double) (undelivered + unacknowledged));
            }
            return lag;
        }
    }

    private final String station;
    private final Supplier<ConsoleLink> link;
    private Duration range = RANGES.getFirst();
    private Instant requestedAt = Instant.EPOCH;

    HistoryModel(String station, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.link = link;
    }

    void selectRange(Duration next) {
        range = next;
        restart();
    }

    /// Refreshes unless the newest step is still incomplete: a week of history is large and changes once a minute.
    void maybeRefresh() {
        long stepMillis = state().best().map(known -> known.view().stepMillis()).orElse(0L);
        if (stepMillis <= 1000
                || Duration.between(requestedAt, clock().instant()).abs().toMillis() >= stepMillis) {
            refresh();
        }
    }

    @Override
    protected BackgroundTask.Work<Snapshot> request() {
        ConsoleLink cluster = link.get();
        Duration requested = range;
        requestedAt = clock().instant();
        return _ -> new Snapshot(cluster.history(station, requested.toSeconds()), requested);
    }
}
