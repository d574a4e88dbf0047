package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.QueueNamesView;
import java.time.Clock;

/// Keeps the names of the cluster's AMQP queues in [StationName], for all screens.
final class QueueNamesModel extends LiveModel<QueueNamesView> {
    private final Session session;
    private final Runnable onChange;
    private QueueNamesView known = QueueNamesView.NONE;

    QueueNamesModel(Session session, TaskRunner runner, Runnable onChange) {
        super(runner, Clock.systemUTC());
        this.session = session;
        this.onChange = onChange;
    }

    /// Forgets the names of the previous cluster.
    void onLinkChanged() {
        known = QueueNamesView.NONE;
        StationName.setQueues(known.queues());
        if (session.connected()) {
            restart();
        }
    }

    @Override
    protected BackgroundTask.Work<QueueNamesView> request() {
        ConsoleLink link = session.link();
        String version = known.version();
        return _ -> link.queueNames(version);
    }

    @Override
    protected QueueNamesView received(QueueNamesView response) {
        if (!response.unchanged()) {
            boolean isDifferent = !response.queues().equals(known.queues());
            known = response;
            if (isDifferent) {
                StationName.setQueues(response.queues());
                onChange.run();
            }
        }
        return known;
    }
}
