package dev.stationmaster.desktop.feature.services;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.services.Service;
import dev.stationmaster.desktop.services.ServiceDirectory;
import dev.stationmaster.desktop.services.ServiceQueries;
import dev.stationmaster.desktop.services.ServiceReport;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.AttentionView;
import java.time.Clock;

/// One service, live.
public final class ServiceModel extends LiveModel<ServiceModel.Snapshot> {
    public record Snapshot(ServiceDirectory directory, ServiceReport report) {}

    private final Session session;
    private final AttentionModel attention;
    private String key;

    public ServiceModel(String name, Session session, AttentionModel attention, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.key = name;
        this.session = session;
        this.attention = attention;
    }

    @Override
    protected BackgroundTask.Work<Snapshot> request() {
        ConsoleLink link = session.link();
        boolean listsConnections = session.rights().manages();
        AttentionView problems = attention.all();
        String wanted = key;
        return _ -> {
            ServiceDirectory directory = ServiceQueries.directory(link);
            Service service = directory.find(wanted, problems);
            return new Snapshot(directory, ServiceQueries.report(link, directory, service, listsConnections));
        };
    }

    /// A name that only a problem has for the service must not be needed after that problem has ended.
    @Override
    protected Snapshot received(Snapshot snapshot) {
        key = snapshot.report().service().key();
        return snapshot;
    }
}
