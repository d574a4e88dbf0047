package dev.stationmaster.engine.amqpcodec;

/// Bytes are not a valid AMQP encoding. The server reports it with the reply code 502.
public final class AmqpSyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isLimit;

    AmqpSyntaxException(String message) {
        this(message, false);
    }

    private AmqpSyntaxException(String message, boolean isLimit) {
        super(message, null, false, false);
        this.isLimit = isLimit;
    }

    static AmqpSyntaxException limit(String message) {
        return new AmqpSyntaxException(message, true);
    }

    /// Whether the encoding is well formed, but exceeds a limit of this broker.
    public boolean isLimit() {
        return isLimit;
    }
}
