package dev.stationmaster.desktop.feature.services;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.services.ServiceDirectory;
import dev.stationmaster.desktop.services.ServiceQueries;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import java.time.Clock;
import java.util.function.Supplier;

/// The services of the connected cluster.
public final class ServicesModel extends LiveModel<ServiceDirectory> {
    private final Supplier<ConsoleLink> link;

    public ServicesModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    @Override
    protected BackgroundTask.Work<ServiceDirectory> request() {
        ConsoleLink cluster = link.get();
        return _ -> ServiceQueries.directory(cluster);
    }
}
