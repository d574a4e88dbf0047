package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.concurrent.TimeUnit;

/// A stored MQTT session: a persistent one, or a clean one with a will.
///
/// @param clientId as the client sent it
/// @param group the name of its consumer groups
/// @param sinceMillis when it went online or offline, since 1970
/// @param expirySeconds how long it outlives its connection; 0 for a clean session
/// @param stations those on which it may have a group
public record MqttSessionInfo(
        String clientId,
        String group,
        String user,
        boolean online,
        long sinceMillis,
        long expirySeconds,
        boolean hasWill,
        List<String> stations) {
    public MqttSessionInfo {
        stations = List.copyOf(stations);
    }

    /// When it ends unless its client returns, since 1970; meaningless while it is online.
    public long expiresAtMillis() {
        return sinceMillis + TimeUnit.SECONDS.toMillis(expirySeconds);
    }
}
