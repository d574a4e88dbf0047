package dev.stationmaster.gateway.contract;

import java.util.Locale;

/// Why a message was removed before a consumer group acknowledged it.
public enum RemovalCause {
    /// The station's age limit.
    AGE,
    /// A limit on the number of messages or bytes.
    SIZE,
    /// The message's own time to live.
    TTL,
    PURGE,
    DELETE,
    /// A reset moved the group past it.
    RESET,
    /// Disk damage left no intact replica.
    LOST;

    /// The name of its field in [RemovalCounts], and its label in metrics.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether a user or client asked for the removal.
    public boolean isRequested() {
        return this == PURGE || this == DELETE || this == RESET;
    }
}
