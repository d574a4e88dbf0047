package dev.stationmaster.engine.session;

import dev.stationmaster.engine.auth.LoginFailure;
import java.util.Locale;

/// Why a connection ended or was refused, in the same terms for all protocols. [ClosedReason] has nats-server's terms.
public enum CloseCause {
    NO_CREDENTIALS("No credentials"),
    UNKNOWN_USER("Unknown user"),
    USER_NOT_ALLOWED("User is not allowed to connect"),
    WRONG_PASSWORD("Wrong password"),
    WRONG_TOKEN("Wrong connection token"),
    INVALID_CREDENTIALS("Invalid credentials"),
    LOGIN_REJECTED("Login rejected"),
    /// The connection stays open.
    PUBLISH_DENIED("Publish was dropped"),
    ORIGIN_NOT_ALLOWED("Web origin is not allowed"),
    TLS_HANDSHAKE("TLS handshake failed"),
    TLS_REQUIRED("TLS is required on this port"),
    TLS_NOT_ENABLED("TLS is not enabled on this port"),
    PROTOCOL_ERROR("Protocol error"),
    MESSAGE_TOO_LARGE("Message too large"),
    CONNECTION_LIMIT("Connection limit reached"),
    SLOW_CONSUMER("Slow consumer"),
    KEEP_ALIVE("Missed keep-alive"),
    TAKEN_OVER("Taken over by the same client ID"),
    DISCONNECTED("Disconnected by an administrator"),
    USER_CHANGED("User was changed or removed"),
    CLOSED_BY_NODE("Closed by the node"),
    CONNECTION_LOST("Connection lost"),
    CLIENT_CLOSED("Closed by the client");

    private final String text;

    CloseCause(String text) {
        this.text = text;
    }

    /// Part of the management API.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String text() {
        return text;
    }

    static CloseCause of(LoginFailure failure) {
        return switch (failure) {
            case NO_CREDENTIALS -> NO_CREDENTIALS;
            case UNKNOWN_USER -> UNKNOWN_USER;
            case USER_NOT_ALLOWED -> USER_NOT_ALLOWED;
            case WRONG_PASSWORD -> WRONG_PASSWORD;
            case WRONG_TOKEN -> WRONG_TOKEN;
            case INVALID_CREDENTIALS -> INVALID_CREDENTIALS;
        };
    }

    static CloseCause of(ClosedReason reason) {
        return switch (reason) {
            case CLIENT_CLOSED -> CLIENT_CLOSED;
            case READ_ERROR -> CONNECTION_LOST;
            case AUTHENTICATION_TIMEOUT, STALE_CONNECTION -> KEEP_ALIVE;
            case AUTHENTICATION_FAILURE, MISSING_ACCOUNT -> LOGIN_REJECTED;
            case AUTHENTICATION_REVOKED -> USER_CHANGED;
            case SLOW_CONSUMER_PENDING, SLOW_CONSUMER_DEADLINE -> SLOW_CONSUMER;
            case PARSE_ERROR,
                    PROTOCOL_VIOLATION,
                    BAD_PROTOCOL_VERSION,
                    CONTROL_LINE_EXCEEDED,
                    HEADER_VIOLATION,
                    NO_RESPONDERS_NEEDS_HEADERS -> PROTOCOL_ERROR;
            case CONNECTIONS_EXCEEDED -> CONNECTION_LIMIT;
            case PAYLOAD_EXCEEDED -> MESSAGE_TOO_LARGE;
            case DUPLICATE_CLIENT_ID -> TAKEN_OVER;
            case KICKED -> DISCONNECTED;
            case SERVER_SHUTDOWN, SERVER_CLOSED -> CLOSED_BY_NODE;
        };
    }
}
