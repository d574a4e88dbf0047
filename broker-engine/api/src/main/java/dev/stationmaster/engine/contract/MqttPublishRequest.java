package dev.stationmaster.engine.contract;

import java.util.Map;

/// Asks any node to publish a message as an MQTT client would with QoS 1. The response is a [Published]; after a
/// failure it has the fields `error` and `kind`.
///
/// @param user whose rights apply
/// @param producer the name that the message reports as its producer
/// @param headers become user properties, except for those of a schedule or a TTL
/// @param payload in Base64
public record MqttPublishRequest(
        String user, String producer, String topic, boolean retain, Map<String, String> headers, String payload) {
    public static final String SUBJECT = "$SM.API.MQTT.PUBLISH";

    /// Where the message was stored.
    ///
    /// @param partition 0, like `sequence`, if it only cleared a retained message: the station's schema refused it
    /// @param duplicate true if nothing was stored, because the message at `sequence` has the same topic and ID
    public record Published(String station, int partition, long sequence, boolean duplicate) {}
}
