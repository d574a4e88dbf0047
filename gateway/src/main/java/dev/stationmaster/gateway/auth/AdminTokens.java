package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.User;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.node.ObjectNode;

/// Tokens of the management API. Their keys are derived from the configured secrets, so that a token of the REST
/// gateway is none here, nor the other way round. Thread-safe.
public final class AdminTokens {
    public static final Duration LIFETIME = Duration.ofMinutes(15);
    public static final Duration REFRESH_LIFETIME = Duration.ofDays(2);

    /// Whose a good token is.
    ///
    /// @param stamp his at the login, as in [KnownUser]
    public record Holder(String name, String stamp) {}

    private final byte[] access;
    private final byte[] refresh;
    private final Clock clock;

    public AdminTokens(String secret, String refreshSecret, Clock clock) {
        this.access = key(secret);
        this.refresh = key(refreshSecret);
        this.clock = clock;
    }

    private static byte[] key(String secret) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return mac.doFinal("management".getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available in this Java runtime", e);
        }
    }

    String access(User user) {
        return token(user, LIFETIME, access);
    }

    String refresh(User user) {
        return token(user, REFRESH_LIFETIME, refresh);
    }

    private String token(User user, Duration lifetime, byte[] key) {
        ObjectNode claims = Jwt.expiringAt(clock.instant().plus(lifetime))
                .put("user_id", user.id())
                .put("username", user.name())
                .put("user_type", user.type().name().toLowerCase(Locale.ROOT))
                .put("creation_date", user.createdAt().toString())
                .put("already_logged_in", user.alreadyLoggedIn())
                .put("avatar_id", user.avatarId())
                .put("tenant_name", "$memphis")
                .put("stamp", KnownUser.of(user).stamp());
        return Jwt.sign(claims, key);
    }

    Optional<Holder> checkAccess(String token) {
        return check(token, access, LIFETIME);
    }

    Optional<Holder> checkRefresh(String token) {
        return check(token, refresh, REFRESH_LIFETIME);
    }

    private Optional<Holder> check(String token, byte[] key, Duration lifetime) {
        try {
            Jwt jwt = Jwt.verify(token, key, clock.instant());
            TokenLifetime.check(jwt.expiresAt(), lifetime, clock.instant());
            Holder holder = new Holder(jwt.text("username"), jwt.text("stamp"));
            return holder.name.isEmpty() || holder.stamp.isEmpty() ? Optional.empty() : Optional.of(holder);
        } catch (UnauthorizedException _) {
            return Optional.empty();
        }
    }
}
