package dev.stationmaster.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.gateway.broker.Credentials;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.User;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// The date is a month ahead, and is then corrected.
class WrongDateTokensTest {
    private static final Instant TODAY = Instant.parse("2026-06-01T12:00:00Z");
    private static final Instant NEXT_MONTH = TODAY.plus(Duration.ofDays(30));

    private final MovingClock clock = new MovingClock();
    private final AtomicLong nanos = new AtomicLong();
    private final Tokens tokens = new Tokens("one secret", "another", clock);
    private final SettingsStore settings = MetadataStores.inMemory().settings();
    private final Revocations revocations = new Revocations(settings, clock, nanos::get);

    @Test
    void restTokensFromTheFutureAreRefused() {
        TokenPair pair = logIn(NEXT_MONTH);
        tokens.checkAccess(pair.jwt());

        clock.now = TODAY;

        assertThatThrownBy(() -> tokens.checkAccess(pair.jwt())).isInstanceOf(UnauthorizedException.class);
        assertThatThrownBy(() -> tokens.checkRefresh(pair.refreshToken())).isInstanceOf(UnauthorizedException.class);
    }

    @Test
    void managementTokensFromTheFutureAreRefused() {
        AdminTokens admin = new AdminTokens("one secret", "another", clock);
        clock.now = NEXT_MONTH;
        String token = admin.access(User.create("ann", User.UserType.MANAGEMENT, "hash"));

        clock.now = NEXT_MONTH.minusSeconds(60);
        assertThat(admin.checkAccess(token)).isPresent();
        clock.now = TODAY;
        assertThat(admin.checkAccess(token)).isEmpty();
    }

    @Test
    void aLogoutIsForgottenOnlyAfterTheDateHasLasted() {
        revocations.logOut(tokens.checkAccess(logIn(TODAY).jwt()));

        clock.now = NEXT_MONTH;
        revocations.lookForLogouts();
        assertThat(settings.all()).hasSize(1);

        nanos.addAndGet(Duration.ofHours(1).toNanos());
        revocations.lookForLogouts();
        assertThat(settings.all()).isEmpty();
    }

    @Test
    void logoutsAtAnotherGatewayArriveAfterTheCorrection() {
        revocations.check(tokens.checkAccess(logIn(NEXT_MONTH).jwt()));
        Tokens.Checked token = tokens.checkAccess(logIn(TODAY).jwt());

        new Revocations(settings, clock).logOut(token);

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            nanos.addAndGet(Duration.ofSeconds(2).toNanos());
            assertThatThrownBy(() -> revocations.check(token)).isInstanceOf(UnauthorizedException.class);
        });
    }

    private TokenPair logIn(Instant now) {
        clock.now = now;
        return tokens.issue(
                new Credentials("root", "memphis", "", Credentials.ACCOUNT),
                Duration.ofMinutes(15),
                Duration.ofHours(1));
    }
}
