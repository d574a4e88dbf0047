package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.Optional;

/// The reason codes of MQTT 5 that the server sends (section 2.4 of the specification).
enum ReasonCode {
    SUCCESS(0x00),
    NO_SUBSCRIPTION_EXISTED(0x11),
    UNSPECIFIED_ERROR(0x80),
    MALFORMED_PACKET(0x81),
    PROTOCOL_ERROR(0x82),
    IMPLEMENTATION_SPECIFIC_ERROR(0x83),
    UNSUPPORTED_PROTOCOL_VERSION(0x84),
    CLIENT_IDENTIFIER_NOT_VALID(0x85),
    BAD_USER_NAME_OR_PASSWORD(0x86),
    NOT_AUTHORIZED(0x87),
    SERVER_UNAVAILABLE(0x88),
    SERVER_BUSY(0x89),
    SERVER_SHUTTING_DOWN(0x8b),
    BAD_AUTHENTICATION_METHOD(0x8c),
    KEEP_ALIVE_TIMEOUT(0x8d),
    SESSION_TAKEN_OVER(0x8e),
    TOPIC_FILTER_INVALID(0x8f),
    TOPIC_NAME_INVALID(0x90),
    PACKET_IDENTIFIER_NOT_FOUND(0x92),
    RECEIVE_MAXIMUM_EXCEEDED(0x93),
    TOPIC_ALIAS_INVALID(0x94),
    PACKET_TOO_LARGE(0x95),
    QUOTA_EXCEEDED(0x97),
    ADMINISTRATIVE_ACTION(0x98),
    PAYLOAD_FORMAT_INVALID(0x99);

    /// Codes from this value on report a failure.
    static final int FIRST_FAILURE = 0x80;

    private final int value;

    ReasonCode(int value) {
        this.value = value;
    }

    int value() {
        return value;
    }

    static ReasonCode of(Kind kind) {
        return switch (kind) {
            case NOT_ALLOWED -> NOT_AUTHORIZED;
            case NOT_FOUND, INVALID -> IMPLEMENTATION_SPECIFIC_ERROR;
            case TOO_LARGE -> PACKET_TOO_LARGE;
            case SCHEMA -> PAYLOAD_FORMAT_INVALID;
            case LIMIT -> QUOTA_EXCEEDED;
            case CONFLICT, UNAVAILABLE -> SERVER_BUSY;
        };
    }

    /// The nearest code that a CONNACK of version 5 may carry.
    ReasonCode inConnAck() {
        return switch (this) {
            case SERVER_SHUTTING_DOWN, SESSION_TAKEN_OVER, ADMINISTRATIVE_ACTION, KEEP_ALIVE_TIMEOUT ->
                SERVER_UNAVAILABLE;
            default -> this;
        };
    }

    /// The return code in a CONNACK of version 3.1.1; -1 if that version closes without one.
    int connectReturnCode() {
        return switch (this) {
            case SUCCESS -> 0;
            case UNSUPPORTED_PROTOCOL_VERSION -> 1;
            case CLIENT_IDENTIFIER_NOT_VALID -> 2;
            case BAD_USER_NAME_OR_PASSWORD -> 4;
            case NOT_AUTHORIZED -> 5;
            case MALFORMED_PACKET, PROTOCOL_ERROR, PACKET_TOO_LARGE, TOPIC_NAME_INVALID -> -1;
            default -> 3;
        };
    }

    /// The counter of a refusal with this code. Failed logins are counted where the password is checked.
    Optional<Refusal> counter() {
        return Optional.ofNullable(
                switch (this) {
                    case MALFORMED_PACKET, PROTOCOL_ERROR, TOPIC_ALIAS_INVALID, PAYLOAD_FORMAT_INVALID ->
                        Refusal.MALFORMED;
                    case NOT_AUTHORIZED, CLIENT_IDENTIFIER_NOT_VALID -> Refusal.PERMISSION;
                    case RECEIVE_MAXIMUM_EXCEEDED, PACKET_TOO_LARGE, QUOTA_EXCEEDED -> Refusal.LIMIT;
                    case UNSUPPORTED_PROTOCOL_VERSION,
                            BAD_AUTHENTICATION_METHOD,
                            IMPLEMENTATION_SPECIFIC_ERROR,
                            TOPIC_FILTER_INVALID,
                            TOPIC_NAME_INVALID -> Refusal.UNSUPPORTED;
                    default -> null;
                });
    }

    /// What `/connz` shows for a connection that was closed with this code.
    ClosedReason closedReason() {
        return switch (this) {
            case MALFORMED_PACKET -> ClosedReason.PARSE_ERROR;
            case UNSUPPORTED_PROTOCOL_VERSION -> ClosedReason.BAD_PROTOCOL_VERSION;
            case BAD_USER_NAME_OR_PASSWORD, BAD_AUTHENTICATION_METHOD, CLIENT_IDENTIFIER_NOT_VALID ->
                ClosedReason.AUTHENTICATION_FAILURE;
            case KEEP_ALIVE_TIMEOUT -> ClosedReason.STALE_CONNECTION;
            case PACKET_TOO_LARGE -> ClosedReason.PAYLOAD_EXCEEDED;
            case PROTOCOL_ERROR, TOPIC_NAME_INVALID, TOPIC_ALIAS_INVALID, RECEIVE_MAXIMUM_EXCEEDED ->
                ClosedReason.PROTOCOL_VIOLATION;
            case SESSION_TAKEN_OVER -> ClosedReason.DUPLICATE_CLIENT_ID;
            default -> ClosedReason.SERVER_CLOSED;
        };
    }
}
