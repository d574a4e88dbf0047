package dev.stationmaster.engine.stationclient;

import java.nio.charset.StandardCharsets;

/// What a member does with a [Delivery].
public enum Settlement {
    ACK,
    RETRY,
    GIVE_UP;

    private static final byte[] EMPTY = new byte[0];

    byte[] payload(String reason) {
        return switch (this) {
            case ACK -> EMPTY;
            case RETRY -> "-NAK".getBytes(StandardCharsets.UTF_8);
            case GIVE_UP -> ("+TERM " + (reason.isBlank() ? "rejected" : reason)).getBytes(StandardCharsets.UTF_8);
        };
    }
}
