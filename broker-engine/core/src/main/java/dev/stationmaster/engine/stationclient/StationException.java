package dev.stationmaster.engine.stationclient;

import java.util.concurrent.CompletionException;

/// Why a request of a [StationClient] failed. The message is for the client.
public final class StationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    public enum Kind {
        NOT_ALLOWED,
        NOT_FOUND,
        INVALID,
        TOO_LARGE,
        /// The message does not match the station's schema.
        SCHEMA,
        /// A disk, the heap or a count is at its limit.
        LIMIT,
        /// A compare-and-set failed.
        CONFLICT,
        /// No leader or no response. The request may have taken effect.
        UNAVAILABLE
    }

    public StationException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /// Unwraps the failure of a future.
    public static StationException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof StationException known
                ? known
                : new StationException(Kind.UNAVAILABLE, "internal error: " + cause);
    }

    static StationException unknownStation(String name) {
        return new StationException(Kind.NOT_FOUND, "station " + name + " does not exist");
    }
}
