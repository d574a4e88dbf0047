package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.message.HeaderBlock;
import org.jspecify.annotations.Nullable;

/// How much of JetStream's API is here, as nats-server counts it since 2.11: clients may say in a header which level
/// they
/// rely on. Nothing of what the levels above 0 stand for is here.
public final class ApiLevel {
    public static final int HERE = 0;

    private static final String REQUIRED = "Nats-Required-Api-Level";

    private ApiLevel() {}

    /// Whether these headers of a request ask for a higher level, or for none that can be read.
    public static boolean isAbove(byte[] headers) {
        @Nullable String required = headers.length == 0 ? null : HeaderBlock.value(headers, REQUIRED);
        if (required == null || required.isEmpty()) {
            return false;
        }
        try {
            return Integer.parseInt(required) > HERE;
        } catch (NumberFormatException e) {
            return true;
        }
    }
}
