package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.stationclient.StationServices;

/// What the MQTT connections of a node share. Thread-safe.
///
/// @param anonymousUser whose rights a client without credentials gets; `""` to refuse it
/// @param inflightMax unacknowledged deliveries to a client that cannot state a Receive Maximum
record MqttServices(
        ProtocolContext context,
        String anonymousUser,
        int inflightMax,
        ClientIdRegistry clients,
        SessionRecords sessions,
        OrphanedSessions orphans,
        RetainedMessages retained,
        RetainedCleanup cleanup,
        DeletionSteps deletions,
        SharedSubscriptions shares,
        FilterBudget filters,
        BrokerStatistics statistics) {

    StationServices stations() {
        return context.stations();
    }

    /// The largest packet that a client may send: a message with its topic and framing.
    int packetBytesMax() {
        return stations().payloadBytesMax() + MqttLimits.TOPIC_BYTES + 16;
    }
}
