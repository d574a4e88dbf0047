package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.broker.Credentials;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/// Issues and checks the two tokens of a REST login. Thread-safe.
///
/// Claims: `username`, `account_id`, `exp`, `cred`, the sealed password or connection token, `login`, the
/// same in all tokens of a login, and `login_for`, how long they may live in seconds; a refresh token also
/// has `token_exp`. Tokens of older gateways with the same secrets, whose `password` stands there in clear
/// text, are accepted; those of the first ones, which name nobody, where it is said whose they are.
public final class Tokens {

    /// What a good token says.
    ///
    /// @param loginId the same in all tokens that were renewed from those of one login
    /// @param loginLifetime how long any of them may live from now on
    public record Checked(Credentials credentials, Instant expiresAt, String loginId, Duration loginLifetime) {

        /// Whether its login named no user. Such a token may produce, and be renewed.
        public boolean isNameless() {
            return loginId.startsWith(NAMELESS);
        }
    }

    private static final String NAMELESS = "nameless/";
    private static final String LOGIN = "login";
    private static final String LOGIN_SECONDS = "login_for";
    private static final int KNOWN_MAX = 256;

    private final byte[] secret;
    private final byte[] refreshSecret;
    private final CredentialSeal seal;
    private final CredentialSeal refreshSeal;
    private final Optional<Credentials> nameless;
    private final Clock clock;

    /// Access tokens that were found good and used lately: to check a signature and to open the seal costs more
    /// than to store the message that the token is sent with.
    private final Map<String, Checked> known = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Checked> eldest) {
            return size() > KNOWN_MAX;
        }
    });

    public Tokens(String secret, String refreshSecret, Clock clock) {
        this(secret, refreshSecret, Optional.empty(), clock);
    }

    /// @param nameless whose tokens without a user name are; without it they are bad
    /// @throws IllegalArgumentException when a secret is empty: anybody could sign then
    public Tokens(String secret, String refreshSecret, Optional<Credentials> nameless, Clock clock) {
        if (secret.isBlank() || refreshSecret.isBlank() || secret.equals(refreshSecret)) {
            throw new IllegalArgumentException("jwtSecret and refreshJwtSecret must be set and must differ");
        }
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
        this.refreshSecret = refreshSecret.getBytes(StandardCharsets.UTF_8);
        this.seal = new CredentialSeal(secret);
        this.refreshSeal = new CredentialSeal(refreshSecret);
        this.nameless = nameless;
        this.clock = clock;
    }

    /// @throws IllegalArgumentException when a lifetime is too long for the clock
    public TokenPair issue(Credentials credentials, Duration lifetime, Duration refreshLifetime) {
        return issue(credentials, lifetime, refreshLifetime, UUID.randomUUID().toString());
    }

    /// Renews the tokens of a login.
    TokenPair issue(Credentials credentials, Duration lifetime, Duration refreshLifetime, String loginId) {
        Instant now = clock.instant();
        Instant expires = now.plus(lifetime);
        long loginSeconds = Math.max(lifetime.toSeconds(), refreshLifetime.toSeconds());
        ObjectNode access =
                claims(credentials, expires, seal).put(LOGIN, loginId).put(LOGIN_SECONDS, loginSeconds);
        ObjectNode refresh = claims(credentials, now.plus(refreshLifetime), refreshSeal)
                .put(LOGIN, loginId)
                .put(LOGIN_SECONDS, loginSeconds)
                .put("token_exp", expires.getEpochSecond());
        return new TokenPair(
                Jwt.sign(access, secret),
                lifetime.toMillis(),
                Jwt.sign(refresh, refreshSecret),
                refreshLifetime.toMillis());
    }

    private static ObjectNode claims(Credentials credentials, Instant expires, CredentialSeal seal) {
        return Jwt.expiringAt(expires)
                .put("username", credentials.username())
                .put("account_id", credentials.accountId())
                .put("cred", seal.seal(credentials));
    }

    /// @throws UnauthorizedException when it is no access token of ours, or expired
    public Checked checkAccess(String token) {
        Checked found = known.get(token);
        Instant now = clock.instant();
        if (found != null
                && now.isBefore(found.expiresAt())
                && !TokenLifetime.isExceeded(found.expiresAt(), found.loginLifetime(), now)) {
            return found;
        }
        Checked checked = checkUnknownAccess(token);
        known.put(token, checked);
        return checked;
    }

    private Checked checkUnknownAccess(String token) {
        Jwt jwt = Jwt.verify(token, secret, clock.instant());
        if (jwt.claims().has("token_exp")) {
            throw new UnauthorizedException("a refresh token cannot be used as an access token");
        }
        return checked(jwt, seal);
    }

    /// @throws UnauthorizedException when it is no refresh token of ours, or expired
    public Checked checkRefresh(String token) {
        return checked(Jwt.verify(token, refreshSecret, clock.instant()), refreshSeal);
    }

    private Checked checked(Jwt jwt, CredentialSeal seal) {
        // Older gateways left it as it was typed.
        String username = jwt.text("username").toLowerCase(Locale.ROOT);
        if (username.isEmpty()) {
            return nameless(jwt);
        }
        long account = jwt.number("account_id");
        long accountId = account == 0 ? 1 : account;
        String sealed = jwt.text("cred");
        Credentials credentials = sealed.isEmpty()
                ? new Credentials(username, jwt.text("password"), jwt.text("connection_token"), accountId)
                : seal.open(sealed, username, accountId);
        Instant expires = jwt.expiresAt();
        String loginId = jwt.text(LOGIN);
        if (loginId.isEmpty()) {
            // Of an older gateway: it stands for itself.
            return new Checked(credentials, expires, jwt.signature(), Duration.between(clock.instant(), expires));
        }
        Duration lifetime = Duration.ofSeconds(jwt.number(LOGIN_SECONDS));
        TokenLifetime.check(expires, lifetime, clock.instant());
        return new Checked(credentials, expires, loginId, lifetime);
    }

    private Checked nameless(Jwt jwt) {
        Credentials credentials =
                nameless.orElseThrow(() -> new UnauthorizedException("the token has no username claim"));
        Instant expires = jwt.expiresAt();
        Duration rest = Duration.between(clock.instant(), expires);
        return new Checked(credentials, expires, NAMELESS + jwt.signature(), rest);
    }
}
