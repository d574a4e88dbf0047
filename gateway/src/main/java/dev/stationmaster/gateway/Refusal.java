package dev.stationmaster.gateway;

/// A call that is refused: a stable code, and a sentence for the user. The kind becomes a status.
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// What is wrong, and whose turn it is.
    public enum Kind {
        /// The request cannot be understood.
        INVALID(400),
        UNAUTHORIZED(401),
        /// The caller is known, and may not.
        FORBIDDEN(403),
        /// It is understood, and not allowed or not possible.
        REFUSED(406),
        UNKNOWN(404),
        EXISTS(409),
        TOO_LARGE(413),
        /// The caller must wait before he tries again.
        TOO_OFTEN(429),
        NOT_YET(501),
        /// Brokers or database are away; try again.
        UNAVAILABLE(503),
        TIMEOUT(504);

        private final int status;

        Kind(int status) {
            this.status = status;
        }

        public int status() {
            return status;
        }

        /// Whether the text is meant for the user of the console, as a business error.
        public boolean isBusiness() {
            return this == REFUSED || this == UNKNOWN || this == EXISTS || this == TOO_LARGE;
        }
    }

    private final Kind kind;
    private final String code;
    private final long retrySeconds;

    public Refusal(Kind kind, String code, String message) {
        this(kind, code, message, 0);
    }

    private Refusal(Kind kind, String code, String message, long retrySeconds) {
        // Strangers are refused by the thousand, and nobody reads those stacks.
        super(message, null, true, kind != Kind.UNAUTHORIZED && kind != Kind.TOO_OFTEN);
        this.kind = kind;
        this.code = code;
        this.retrySeconds = retrySeconds;
    }

    /// @param retrySeconds after which the caller may try again
    public static Refusal tooOften(String code, String message, long retrySeconds) {
        return new Refusal(Kind.TOO_OFTEN, code, message, retrySeconds);
    }

    /// Says nothing of the reason, so that nobody learns which names exist.
    public static Refusal unauthorized() {
        return new Refusal(Refusal.Kind.UNAUTHORIZED, "SM-UNAUTHORIZED", "Unauthorized");
    }

    public static Refusal forbidden(String message) {
        return new Refusal(Kind.FORBIDDEN, "SM-FORBIDDEN", message);
    }

    public static Refusal notYet(String what) {
        return new Refusal(Kind.NOT_YET, "SM-NOT-YET", what + " is not implemented in this version");
    }

    public static Refusal unknownStation(String name) {
        return new Refusal(Kind.UNKNOWN, "SM-STATION-UNKNOWN", "Station " + name + " does not exist");
    }

    public static Refusal invalid(String message) {
        return new Refusal(Kind.INVALID, "SM-REQUEST-INVALID", message);
    }

    public Kind kind() {
        return kind;
    }

    public String code() {
        return code;
    }

    /// After how many seconds the caller may try again; 0 where that is not known.
    public long retrySeconds() {
        return retrySeconds;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
