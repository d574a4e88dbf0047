package dev.stationmaster.desktop.feature.connect;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import java.time.Clock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Whether the station of the snippets exists. NATS clients fail without it, and SDKs create it with one replica.
final class FirstStationModel extends LiveModel<Boolean> {
    private final Supplier<ConsoleLink> link;

    FirstStationModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    boolean exists() {
        return state().best().orElse(false);
    }

    /// False while that is unknown.
    boolean isMissing() {
        return !state().best().orElse(true);
    }

    void create(Consumer<Throwable> onFailure) {
        ConsoleLink cluster = link.get();
        once(
                "create " + FirstStation.NAME,
                _ -> {
                    FirstStation.createIfMissing(cluster);
                    return true;
                },
                this::put,
                onFailure);
    }

    @Override
    protected BackgroundTask.Work<Boolean> request() {
        ConsoleLink cluster = link.get();
        return _ -> FirstStation.exists(cluster);
    }
}
