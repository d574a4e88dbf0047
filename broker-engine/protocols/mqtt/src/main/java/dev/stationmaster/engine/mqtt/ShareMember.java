package dev.stationmaster.engine.mqtt;

/// A session with a shared subscription. Sent between nodes as JSON.
///
/// @param sessionId that of its record, or of its connection if it is clean
record ShareMember(
        String name, String sessionId, String user, String clientId, Kind kind, MqttSubscription subscription) {

    /// In the order in which they are chosen to receive the group's backlog.
    enum Kind {
        CONNECTED,
        CLEAN,
        OFFLINE
    }
}
