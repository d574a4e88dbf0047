package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import java.util.List;

/// What can be done to an MQTT session.
final class MqttSessionActions {
    private MqttSessionActions() {}

    /// @param model is refreshed afterwards
    static Deed delete(Desk desk, LiveModel<?> model, String clientId, Runnable onDone) {
        Runnable run = () -> {
            ConsoleLink cluster = desk.session().link();
            model.once(
                    "delete session " + clientId,
                    _ -> cluster.deleteMqttSession(clientId),
                    deleted -> {
                        onDone.run();
                        desk.notices().done(MqttSessionText.deleted(deleted));
                    },
                    desk.notices()::failed);
        };
        return Deed.of(Action.SESSION_REMOVE, List.of(clientId), run)
                .saying(Action.SESSION_REMOVE.text(".text"))
                .previewing(link -> MqttSessionText.consequences(
                        link.mqttSession(new MqttSessionRequests.Query(clientId, "", 0, 1))));
    }
}
