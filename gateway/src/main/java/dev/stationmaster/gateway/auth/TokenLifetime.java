package dev.stationmaster.gateway.auth;

import java.time.Duration;
import java.time.Instant;

/// Refuses tokens that were issued while the clock was ahead. They would outlive their lifetime by as much.
final class TokenLifetime {
    /// Allowed between gateways, and for corrections of the clock.
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(15);

    private TokenLifetime() {}

    static boolean isExceeded(Instant expiresAt, Duration lifetime, Instant now) {
        return expiresAt.getEpochSecond() - now.getEpochSecond() - CLOCK_SKEW_MAX.toSeconds() > lifetime.toSeconds();
    }

    /// @throws UnauthorizedException if more than the lifetime is left
    static void check(Instant expiresAt, Duration lifetime, Instant now) {
        if (isExceeded(expiresAt, lifetime, now)) {
            throw new UnauthorizedException("the token was issued in the future; check the clock and log in again");
        }
    }
}
