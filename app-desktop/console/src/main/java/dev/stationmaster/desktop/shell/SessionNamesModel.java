package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MqttSessionNamesView;
import java.time.Clock;

/// Keeps the client IDs of the cluster's MQTT sessions in [GroupLabel], for all screens.
final class SessionNamesModel extends LiveModel<MqttSessionNamesView> {
    private final Session session;
    private final Runnable onChange;
    private MqttSessionNamesView known = MqttSessionNamesView.NONE;

    SessionNamesModel(Session session, TaskRunner runner, Runnable onChange) {
        super(runner, Clock.systemUTC());
        this.session = session;
        this.onChange = onChange;
    }

    /// Forgets the names of the previous cluster.
    void onLinkChanged() {
        known = MqttSessionNamesView.NONE;
        GroupLabel.setSessions(known.clientIds());
        if (session.connected()) {
            restart();
        }
    }

    @Override
    protected BackgroundTask.Work<MqttSessionNamesView> request() {
        ConsoleLink link = session.link();
        String version = known.version();
        return _ -> link.mqttSessionNames(version);
    }

    @Override
    protected MqttSessionNamesView received(MqttSessionNamesView response) {
        if (!response.unchanged()) {
            boolean isDifferent = !response.clientIds().equals(known.clientIds());
            known = response;
            if (isDifferent) {
                GroupLabel.setSessions(response.clientIds());
                onChange.run();
            }
        }
        return known;
    }
}
