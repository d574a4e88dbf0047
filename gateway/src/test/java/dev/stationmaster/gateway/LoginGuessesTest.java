package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.auth.AdminTokens;
import dev.stationmaster.gateway.auth.KnownUsers;
import dev.stationmaster.gateway.auth.Login;
import dev.stationmaster.gateway.auth.Passwords;
import dev.stationmaster.gateway.auth.Revocations;
import dev.stationmaster.gateway.auth.Sessions;
import dev.stationmaster.gateway.auth.Tokens;
import dev.stationmaster.gateway.auth.UnauthorizedException;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import dev.stationmaster.testing.IntegrationTest;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Wrong passwords: they hold off who guesses, at both APIs, and nobody else.
@IntegrationTest
class LoginGuessesTest {
    private static final String REST = "/auth/authenticate";
    private static final String MANAGEMENT = "/api/usermgmt/login";

    /// Stands still, so that no wait ends.
    private final Clock clock = Clock.fixed(Instant.parse("2026-03-01T12:00:00Z"), ZoneOffset.UTC);

    private final FakeBrokers brokers = new FakeBrokers();
    private Passwords passwords;
    private Login rest;
    private UserLogin management;

    @BeforeEach
    void open() {
        MetadataStores metadata = MetadataStores.inMemory();
        UserStore users = metadata.users();
        users.create(User.create("root", User.UserType.ROOT, RunningGateway.PASSWORD_HASH));
        KnownUsers known = new KnownUsers(users, _ -> {});
        known.look();
        passwords = new Passwords(known, "the-token", clock);
        Sessions sessions = new Sessions(brokers, clock);
        rest = new Login(
                passwords,
                new Tokens(RunningGateway.SECRET, RunningGateway.REFRESH_SECRET, clock),
                sessions,
                new Revocations(metadata.settings(), clock),
                new Login.Lifetimes(15, 300),
                clock);
        management = new UserLogin(
                users, passwords, new AdminTokens(RunningGateway.SECRET, RunningGateway.REFRESH_SECRET, clock), known);
    }

    @AfterEach
    void close() {
        passwords.close();
    }

    private void restLogin(String address, String password, boolean hasLeft) {
        rest.authenticate(new Login.Shown(address, "root", password, "", 0), new Login.Lifetimes(0, 0), () -> hasLeft);
    }

    @Test
    void holdOffWhoMadeThemAtBothApis() {
        for (int i = 0; i < 5; i++) {
            String guess = "guess " + i;
            assertThatThrownBy(() -> restLogin("10.0.0.2", guess, false)).isInstanceOf(UnauthorizedException.class);
        }
        assertThatThrownBy(() -> restLogin("10.0.0.2", "memphis", false))
                .hasMessage("Too many failed login attempts for root from 10.0.0.2; try again in 1 s");
        assertThatThrownBy(() -> management.login("10.0.0.2", "root", "memphis"))
                .hasMessage("Too many failed login attempts for root from 10.0.0.2; try again in 1 s");
        restLogin("10.0.0.1", "memphis", false);
        management.login("10.0.0.1", "root", "memphis");
    }

    @Test
    void wrongTokensCountAsWrongPasswordsDo() {
        Login.Shown guess = new Login.Shown("10.0.0.2", "root", "", "guess", 0);
        Login.Lifetimes usual = new Login.Lifetimes(0, 0);
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> rest.authenticate(guess, usual, () -> false))
                    .isInstanceOf(UnauthorizedException.class);
        }

        assertThatThrownBy(() -> rest.authenticate(guess, usual, () -> false)).hasMessageStartingWith("Too many");
        assertThat(brokers.logins).isZero();
    }

    @Test
    void whoLeftWhileHisPasswordWasLookedAtIsNotLoggedIn() {
        assertThatThrownBy(() -> restLogin("10.0.0.1", "memphis", true)).isInstanceOf(UnauthorizedException.class);
        assertThat(brokers.logins).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {REST, MANAGEMENT})
    void areAnsweredWithTheTimeToWait(String path) throws Exception {
        try (RunningGateway gateway = new RunningGateway();
                HttpClient guesser = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = login(gateway, guesser, path, "guess");
            // On a slow machine the first waits end before the next guess comes; each is longer than the last.
            for (int i = 0; i < 20 && answer.statusCode() == 401; i++) {
                answer = login(gateway, guesser, path, "guess");
            }
            assertThat(answer.statusCode()).isEqualTo(429);
            String seconds = answer.headers().firstValue("Retry-After").orElseThrow();
            assertThat(answer.body()).contains("try again in " + seconds + " s");
        }
    }

    /// Linux answers on all of 127.0.0.0/8: a second address without a second machine.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "calls from further addresses of the loopback")
    void keepNobodyElseOut() throws Exception {
        try (RunningGateway gateway = new RunningGateway();
                HttpClient guesser = from("127.0.0.2");
                HttpClient owner = from("127.0.0.1")) {
            for (int i = 0; i < 5; i++) {
                assertThat(login(gateway, guesser, MANAGEMENT, "guess " + i).statusCode())
                        .isEqualTo(401);
            }
            assertThat(login(gateway, owner, MANAGEMENT, "memphis").statusCode())
                    .isEqualTo(200);
        }
    }

    private static HttpClient from(String address) throws Exception {
        return HttpClient.newBuilder()
                .localAddress(InetAddress.getByName(address))
                .build();
    }

    private static HttpResponse<String> login(RunningGateway gateway, HttpClient client, String path, String password)
            throws Exception {
        String body = "{\"username\":\"root\",\"password\":\"" + password + "\"}";
        String site = path.equals(REST) ? gateway.rest() : gateway.api();
        return client.send(
                HttpRequest.newBuilder(URI.create(site + path))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
