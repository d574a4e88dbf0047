package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.AmqpSyntaxException;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A request is refused, which closes its channel or its connection. The message is for the client, and shows
/// qualified names in single quotes as local ones.
final class AmqpException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(AmqpException.class);

    private final ReplyCode code;
    private final boolean isLimit;

    AmqpException(ReplyCode code, String message) {
        this(code, message, false);
    }

    private AmqpException(ReplyCode code, String message, boolean isLimit) {
        super(VirtualHost.withLocalNames(message), null, false, false);
        this.code = code;
        this.isLimit = isLimit;
    }

    static AmqpException limit(ReplyCode code, String message) {
        return new AmqpException(code, message, true);
    }

    static AmqpException tooLarge(ReplyCode code, String what, long bytes, long bytesMax) {
        return limit(
                code,
                what + " of " + Long.toUnsignedString(bytes) + " bytes exceeds the limit of " + bytesMax + " bytes");
    }

    static AmqpException unsupported(String feature) {
        return new AmqpException(ReplyCode.NOT_IMPLEMENTED, feature + " is not supported");
    }

    static AmqpException precondition(String message) {
        return new AmqpException(ReplyCode.PRECONDITION_FAILED, message);
    }

    static AmqpException syntax(String message) {
        return new AmqpException(ReplyCode.SYNTAX_ERROR, message);
    }

    /// @param kind `queue` or `exchange`
    static AmqpException notFound(String kind, String name) {
        return new AmqpException(ReplyCode.NOT_FOUND, "no " + kind + " '" + name + "'");
    }

    /// Translates any failure, also that of a future. Logs one that was not expected.
    static AmqpException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof AmqpException known) {
            return known;
        }
        if (cause instanceof AmqpSyntaxException invalid) {
            return new AmqpException(ReplyCode.SYNTAX_ERROR, String.valueOf(invalid.getMessage()), invalid.isLimit());
        }
        if (cause instanceof StationException refused) {
            return of(refused.kind(), String.valueOf(refused.getMessage()));
        }
        LOG.error("An AMQP request failed", cause);
        return new AmqpException(ReplyCode.INTERNAL_ERROR, "see the broker's log");
    }

    static AmqpException of(StationException.Kind kind, String reason) {
        return switch (kind) {
            case NOT_ALLOWED -> new AmqpException(ReplyCode.ACCESS_REFUSED, reason);
            case NOT_FOUND -> new AmqpException(ReplyCode.NOT_FOUND, reason);
            case INVALID, SCHEMA, CONFLICT -> precondition(reason);
            case TOO_LARGE -> limit(ReplyCode.PRECONDITION_FAILED, reason);
            case LIMIT -> limit(ReplyCode.RESOURCE_ERROR, reason);
            case UNAVAILABLE -> new AmqpException(ReplyCode.RESOURCE_ERROR, reason);
        };
    }

    ReplyCode code() {
        return code;
    }

    /// In RabbitMQ's form, which clients parse.
    String replyText() {
        return WireFormat.shortened(code.name() + " - " + getMessage());
    }

    /// Under which label the metrics count it, if at all.
    Optional<Refusal> refusal() {
        if (isLimit) {
            return Optional.of(Refusal.LIMIT);
        }
        return switch (code) {
            case ACCESS_REFUSED -> Optional.of(Refusal.PERMISSION);
            case NOT_IMPLEMENTED -> Optional.of(Refusal.UNSUPPORTED);
            case FRAME_ERROR, SYNTAX_ERROR, COMMAND_INVALID, CHANNEL_ERROR, UNEXPECTED_FRAME, NOT_ALLOWED ->
                Optional.of(Refusal.MALFORMED);
            case CONTENT_TOO_LARGE,
                    CONNECTION_FORCED,
                    NOT_FOUND,
                    RESOURCE_LOCKED,
                    PRECONDITION_FAILED,
                    RESOURCE_ERROR,
                    INTERNAL_ERROR -> Optional.empty();
        };
    }
}
