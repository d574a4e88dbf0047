package dev.stationmaster.engine.net;

import java.time.Duration;

/// Optional features of the WebSocket listener.
///
/// @param compression whether `permessage-deflate` is accepted when a client offers it
/// @param advertise `host:port` to put into `connect_urls` instead of the listener's address, `""` for none
public record WebSocketOptions(boolean compression, String advertise) {
    /// For the upgrade request, including a TLS handshake before it.
    public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(WebSocketUpgrade.REQUEST_SECONDS_MAX);
}
