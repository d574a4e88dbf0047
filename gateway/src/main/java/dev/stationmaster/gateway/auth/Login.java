package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.Credentials;
import dev.stationmaster.metadata.MetadataException;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/// Logs a REST caller in, and renews his tokens.
public final class Login {
    private static final long MILLIS_IN_MINUTE = 60_000;

    /// How long tokens shall live, in minutes; zero or less takes the usual time.
    public record Lifetimes(long minutes, long refreshMinutes) {
        private Lifetimes or(Lifetimes usual) {
            return new Lifetimes(
                    minutes > 0 ? minutes : usual.minutes, refreshMinutes > 0 ? refreshMinutes : usual.refreshMinutes);
        }

        private Duration access() {
            return of(minutes);
        }

        private Duration refresh() {
            return of(refreshMinutes);
        }

        private static Duration of(long minutes) {
            if (minutes > Long.MAX_VALUE / MILLIS_IN_MINUTE) {
                throw Refusal.invalid("Token lifetime of " + minutes + " minutes is too long (maximum: "
                        + Long.MAX_VALUE / MILLIS_IN_MINUTE + ")");
            }
            return Duration.ofMinutes(minutes);
        }
    }

    /// What a caller shows.
    ///
    /// @param address where he calls from
    /// @param username as sent; may carry its account as `name$123`
    /// @param connectionToken counts only where no password is given
    /// @param accountId 0 when it is not said beside the name
    public record Shown(String address, String username, String password, String connectionToken, long accountId) {

        Credentials credentials() {
            int dollar = username.indexOf('$');
            String name = (dollar < 0 ? username : username.substring(0, dollar)).toLowerCase(Locale.ROOT);
            long said = accountId != 0 || dollar < 0 ? accountId : number(username.substring(dollar + 1));
            return new Credentials(
                    name, password, password.isEmpty() ? connectionToken : "", said == 0 ? Credentials.ACCOUNT : said);
        }

        private static long number(String text) {
            try {
                return Math.max(0, Long.parseLong(text));
            } catch (NumberFormatException _) {
                return 0;
            }
        }

        /// Never shows a secret.
        @Override
        public String toString() {
            return "user " + username + " from " + address;
        }
    }

    private final Passwords passwords;
    private final Tokens tokens;
    private final Sessions sessions;
    private final Revocations revocations;
    private final Lifetimes usual;
    private final Clock clock;

    /// @param usual lifetimes of tokens whose login names none
    public Login(
            Passwords passwords,
            Tokens tokens,
            Sessions sessions,
            Revocations revocations,
            Lifetimes usual,
            Clock clock) {
        this.passwords = passwords;
        this.tokens = tokens;
        this.sessions = sessions;
        this.revocations = revocations;
        this.usual = usual;
        this.clock = clock;
    }

    /// @param hasLeft whether the caller waits no longer
    /// @throws UnauthorizedException when the credentials are refused
    /// @throws Refusal `TOO_OFTEN` after several wrong passwords
    public TokenPair authenticate(Shown shown, Lifetimes lifetimes, BooleanSupplier hasLeft) {
        Credentials credentials = shown.credentials();
        if (!mayBeRight(shown.address(), credentials)) {
            throw new UnauthorizedException("invalid username or password for " + shown);
        }
        if (hasLeft.getAsBoolean()) {
            throw new UnauthorizedException(shown + " disconnected while the login was queued");
        }
        return enter(credentials, lifetimes, UUID.randomUUID().toString());
    }

    /// Wrong passwords end here: to the brokers all callers look like one. Where no users are known, they decide.
    private boolean mayBeRight(String address, Credentials credentials) {
        try {
            if (credentials.password().isEmpty()) {
                return !passwords.refusesToken(address, credentials.username(), credentials.connectionToken());
            }
            return passwords
                    .match(address, credentials.username(), credentials.password())
                    .isPresent();
        } catch (MetadataException e) {
            if (!e.isTemporary()) {
                throw e;
            }
            return true;
        }
    }

    /// @throws UnauthorizedException when the token is none of ours, expired, or its credentials are refused by
    ///     now
    public TokenPair refresh(String refreshToken, Lifetimes lifetimes) {
        if (refreshToken.isEmpty()) {
            throw new UnauthorizedException("missing refresh token");
        }
        Tokens.Checked former = tokens.checkRefresh(refreshToken);
        revocations.check(former);
        return enter(former.credentials(), lifetimes, former.loginId());
    }

    private TokenPair enter(Credentials credentials, Lifetimes asked, String loginId) {
        Lifetimes lifetimes = asked.or(usual);
        TokenPair pair = tokens.issue(credentials, lifetimes.access(), lifetimes.refresh(), loginId);
        var _ = sessions.login(credentials, clock.instant().plus(lifetimes.access()));
        return pair;
    }
}
