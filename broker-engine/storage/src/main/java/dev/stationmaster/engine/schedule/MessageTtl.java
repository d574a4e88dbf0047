package dev.stationmaster.engine.schedule;

import dev.stationmaster.engine.time.GoDuration;
import java.util.concurrent.TimeUnit;

/// The value of a `Nats-TTL` header: whole seconds, a Go duration or `never`.
public final class MessageTtl {
    public static final String HEADER = "Nats-TTL";

    /// The message is also exempt from the stream's maximum age.
    public static final long NEVER = -1;

    public static final long INVALID = 0;

    private static final int LENGTH_MAX = 64;

    private MessageTtl() {}

    /// Returns the TTL in whole seconds, [#NEVER], or [#INVALID] for anything else, including less than a second.
    public static long seconds(String value) {
        if (value.equalsIgnoreCase("never")) {
            return NEVER;
        }
        if (value.length() > LENGTH_MAX) {
            return INVALID;
        }
        try {
            return value.chars().allMatch(c -> c >= '0' && c <= '9')
                    ? Long.parseLong(value)
                    : TimeUnit.NANOSECONDS.toSeconds(GoDuration.parse(value));
        } catch (NumberFormatException _) {
            return INVALID;
        }
    }
}
