package dev.stationmaster.engine.message;

/// The NATS version and API level that the broker reports to clients.
public final class NatsCompatibility {
    /// The nats-server release whose API is served. From 2.15 on, clients would expect the calls of level 5.
    public static final String NATS_VERSION = "2.14.0";

    /// The JetStream API level of that release (ADR-44).
    public static final int API_LEVEL = 4;

    private NatsCompatibility() {}
}
