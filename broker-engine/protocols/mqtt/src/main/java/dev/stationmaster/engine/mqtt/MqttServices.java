package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.stationclient.StationServices;

/// What the MQTT connections of a node share. Thread-safe.
///
/// @param anonymousUser whose rights a client without credentials gets; `""` to refuse it
record MqttServices(
        ProtocolContext context,
        String anonymousUser,
        ClientIdRegistry clients,
        SessionRecords sessions,
        RetainedMessages retained) {

    StationServices stations() {
        return context.stations();
    }

    /// The largest packet that a client may send: a message with its topic and framing.
    int packetBytesMax() {
        return stations().payloadBytesMax() + MqttLimits.TOPIC_BYTES + 16;
    }
}
