package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationClient;
import java.util.concurrent.ScheduledExecutorService;

/// What the parts of one session share. All of them are confined to its event loop.
///
/// @param name of its groups and records
record SessionScope(
        MqttServices services,
        MqttConnection connection,
        StationClient client,
        ScheduledExecutorService loop,
        String name) {

    PacketWriter writer() {
        return connection.writer();
    }
}
