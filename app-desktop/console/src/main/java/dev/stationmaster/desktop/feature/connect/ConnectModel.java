package dev.stationmaster.desktop.feature.connect;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ConnectView;
import java.time.Clock;
import java.util.function.Supplier;

/// The addresses and the user that a client connects with.
public final class ConnectModel extends LiveModel<ConnectView> {
    private final Supplier<ConsoleLink> link;
    private final FirstStationModel firstStation;

    public ConnectModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        firstStation = new FirstStationModel(link, runner, clock);
    }

    FirstStationModel firstStation() {
        return firstStation;
    }

    @Override
    protected BackgroundTask.Work<ConnectView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.connect();
    }

    /// What clients log in with; the console's own.
    public String password() {
        return link.get().password();
    }
}
