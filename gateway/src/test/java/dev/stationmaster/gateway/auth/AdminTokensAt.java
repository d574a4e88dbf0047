package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.UserStore;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

/// Management tokens as they were issued at another time.
public final class AdminTokensAt {
    private AdminTokensAt() {}

    public static String rootAt(UserStore users, Instant time, String secret, String refreshSecret) {
        return new AdminTokens(secret, refreshSecret, Clock.fixed(time, ZoneOffset.UTC))
                .access(users.byName("root").orElseThrow());
    }
}
