package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.Disposition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// What a member does with a [Delivery].
public enum Settlement {
    ACK,
    RETRY,
    GIVE_UP;

    private static final byte[] EMPTY = new byte[0];

    /// A [#RETRY] that waits.
    static byte[] retryPayload(Duration delay) {
        return delay.isPositive()
                ? ("-NAK {\"delay\":" + delay.toNanos() + "}").getBytes(StandardCharsets.UTF_8)
                : RETRY.payload("");
    }

    byte[] payload(String reason) {
        return switch (this) {
            case ACK -> EMPTY;
            case RETRY -> "-NAK".getBytes(StandardCharsets.UTF_8);
            case GIVE_UP -> ("+TERM " + (reason.isBlank() ? "rejected" : reason)).getBytes(StandardCharsets.UTF_8);
        };
    }

    static byte[] ackPayload(Disposition disposition) {
        return ("+ACK " + disposition.label()).getBytes(StandardCharsets.US_ASCII);
    }
}
