package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.NatsCompatibility;
import org.jspecify.annotations.Nullable;

/// Checks the header in which a client states the JetStream API level that its request needs (ADR-44).
public final class ApiLevel {
    private static final String REQUIRED = "Nats-Required-Api-Level";

    private ApiLevel() {}

    /// Whether these headers of a request ask for a higher level, or for none that can be read.
    public static boolean isAbove(byte[] headers) {
        @Nullable String required = headers.length == 0 ? null : HeaderBlock.value(headers, REQUIRED);
        if (required == null || required.isEmpty()) {
            return false;
        }
        try {
            return Integer.parseInt(required) > NatsCompatibility.API_LEVEL;
        } catch (NumberFormatException e) {
            return true;
        }
    }
}
