package dev.stationmaster.gateway.contract;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// A protocol that a cluster can serve beside NATS.
public enum ClientProtocol {
    MQTT("MQTT"),
    AMQP("AMQP"),
    GRPC("gRPC");

    private final String title;

    ClientProtocol(String title) {
        this.title = title;
    }

    public static Optional<ClientProtocol> of(String id) {
        return Arrays.stream(values())
                .filter(protocol -> protocol.id().equals(id))
                .findFirst();
    }

    /// The name in options, files, JSON and metrics.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The name in a sentence.
    public String title() {
        return title;
    }
}
