package dev.stationmaster.engine.auth;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.stationmaster.engine.NodeConfig.Access;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.PasswordCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterAccessTest {
    private static final Map<String, UserRef> USERS = Map.of(
            "root", user("root", "root", "memphis"),
            "app", user("app", "application", "secret"),
            "boss", user("boss", "management", "secret"));

    private final PasswordCheck passwords = new PasswordCheck();
    private final Authenticator byPassword = new ClusterAccess(
            new Access(true, "$sm", "inner", "", List.of()), USERS::get, passwords, _ -> Permissions.ALL);
    private final Authenticator byToken = new ClusterAccess(
            new Access(true, "$sm", "inner", "tok", List.of()), USERS::get, passwords, _ -> Permissions.ALL);

    @AfterEach
    void close() {
        passwords.close();
    }

    @ParameterizedTest
    @CsvSource({
        "root, memphis, '', root",
        "root$1, memphis, uuid::root, root",
        "app, secret, uuid::APP, app",
        "root, wrong, '', -",
        "Root$1, memphis, '', root",
        "root$2, memphis, '', -",
        "nobody, memphis, '', -",
        "'', memphis, '', -",
        "boss, secret, '', -",
        "root, memphis, 123e4567-e89b-42d3-a456-426614174000::app, root",
        "root, memphis, 123e4567-e89b-42d3-a456-426614174000::boss, -",
        "root, memphis, 123e4567-e89b-42d3-a456-426614174000::nobody, -",
        "root, memphis, Billing::Worker, root",
        "root, memphis, a::b::root, root",
        "root, memphis, NATS CLI Version 0.1::x, root",
        "$sm, wrong, '', -"
    })
    void passwordsAreCheckedWhateverTheConnectionIsCalled(String user, String password, String name, String granted)
            throws Exception {
        assertThat(login(byPassword, user, password, "", name)).isEqualTo(granted);
    }

    @ParameterizedTest
    @CsvSource({
        "tok, uuid::root, root",
        "tok, uuid::Root, root",
        "root::tok, plain, root",
        "root$1::tok, plain, root",
        "root::tok, Billing::Worker, root",
        "tok, plain, -",
        "wrong, uuid::root, -",
        "root::wrong, plain, -",
        "tok, uuid::boss, -",
        "'', uuid::root, -",
        "tok, a::b::root, -"
    })
    void aTokenIsCheckedAndTheUserComesFromTheName(String token, String name, String granted) throws Exception {
        assertThat(login(byToken, "", "", token, name)).isEqualTo(granted);
    }

    @Test
    void aUserWithoutAPasswordDoesNotGetInWithAnEmptyOne() throws Exception {
        UserRef user = new UserRef("new", "application", "", false, List.of(), List.of(), List.of(), List.of());
        Authenticator door = new ClusterAccess(
                new Access(true, "$sm", "inner", "", List.of()),
                Map.of("new", user)::get,
                passwords,
                _ -> Permissions.ALL);
        assertThat(login(door, "new", "", "", "")).isEqualTo("-");
    }

    @Test
    void whoWasLetInStaysWhileTheUserMayDoWhatHeMayDo() {
        Map<String, UserRef> users = new HashMap<>(USERS);
        Authenticator door = new ClusterAccess(
                new Access(true, "$sm", "inner", "", List.of()), users::get, passwords, _ -> Permissions.ALL);
        Verdict.Granted app = new Verdict.Granted(users.get("app"), Permissions.ALL);
        assertThat(door.stillGrants(app)).isTrue();
        users.put("app", user("app", "application", "another"));
        assertThat(door.stillGrants(app)).as("another password").isFalse();
        users.put("app", new UserRef("app", "application", "x", true, List.of(), List.of(), List.of(), List.of()));
        assertThat(door.stillGrants(app)).as("restricted since").isFalse();
        users.put("app", user("app", "management", "secret"));
        assertThat(door.stillGrants(app)).as("may no longer connect").isFalse();
        users.remove("app");
        assertThat(door.stillGrants(app)).as("removed").isFalse();
        assertThat(door.stillGrants(new Verdict.Granted("$sm", Permissions.ALL, true)))
                .as("the product itself")
                .isTrue();
    }

    @Test
    void passwordsGoOnWorkingBesideAToken() throws Exception {
        assertThat(login(byToken, "root", "memphis", "", "uuid::root")).isEqualTo("root");
        assertThat(login(byToken, "root", "tok", "", "uuid::root")).isEqualTo("-");
        assertThat(login(byPassword, "", "", "tok", "uuid::root")).isEqualTo("-");
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        byToken.authenticate(new Credentials("$sm", "inner", "", ""), verdict::complete);
        assertThat(verdict.get()).isEqualTo(new Verdict.Granted("$sm", Permissions.ALL, true));
    }

    private static String login(Authenticator door, String user, String password, String token, String name)
            throws Exception {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        door.authenticate(new Credentials(user, password, token, name), verdict::complete);
        return switch (verdict.get(60, TimeUnit.SECONDS)) {
            case Verdict.Granted granted -> granted.user();
            case Verdict.Denied _ -> "-";
        };
    }

    private static UserRef user(String name, String type, String password) {
        String hash = BCrypt.withDefaults().hashToString(4, password.toCharArray());
        return new UserRef(name, type, hash, false, List.of(), List.of(), List.of(), List.of());
    }
}
