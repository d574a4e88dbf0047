package dev.stationmaster.engine.auth;

/// Why a login was denied. For operators; every denial looks the same to the client.
public enum LoginFailure {
    NO_CREDENTIALS,
    UNKNOWN_USER,
    /// The user exists, but may not connect to the broker or use the protocol.
    USER_NOT_ALLOWED,
    WRONG_PASSWORD,
    WRONG_TOKEN,
    /// A key, a JWT or a ticket was rejected.
    INVALID_CREDENTIALS
}
