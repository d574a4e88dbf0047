package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.User;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ShortPasswordsApiTest {
    private static RunningGateway gateway;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        root = gateway.adminToken();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /// @param body with single quotes
    private static HttpResponse<String> post(String token, String path, String body) {
        return RunningGateway.post(
                gateway.api() + "/api/" + path, body.replace('\'', '"'), "Authorization", "Bearer " + token);
    }

    private static String logIn(String name) {
        return RunningGateway.json(post("none", "usermgmt/login", "{'username':'" + name + "','password':'12345678'}"))
                .get("jwt")
                .asString();
    }

    private static boolean hasPassword(String name, String password) {
        return PasswordHash.matches(
                password, gateway.metadata.users().byName(name).orElseThrow().passwordHash());
    }

    private static String lastAuditMessage() {
        return gateway.metadata.audit().list(Long.MAX_VALUE, 1).getFirst().message();
    }

    @Test
    void theOptionAcceptsAShortPasswordAndIsAudited() {
        assertThat(post(root, "console/users", "{'name':'guest','password':'guest'}")
                        .body())
                .contains("8 to 256 bytes");

        post(root, "console/users", "{'name':'guest','password':'guest','allowShortPassword':true}");
        assertThat(hasPassword("guest", "guest")).isTrue();
        assertThat(lastAuditMessage()).isEqualTo("Created user guest, allowing a short password");

        post(root, "console/users/guest/password", "{'password':'g','allowShortPassword':true}");
        assertThat(hasPassword("guest", "g")).isTrue();
        assertThat(lastAuditMessage()).isEqualTo("Changed the password of user guest, allowing a short password");

        assertThat(post(root, "console/users/guest/password", "{'password':'','allowShortPassword':true}")
                        .body())
                .contains("1 to 256 bytes");
    }

    @Test
    void neitherRootNorAUserWithARoleCanGiveThemselvesAShortPassword() {
        String change = "{'password':'abc','allowShortPassword':true}";
        post(root, "console/users", "{'name':'viewer','kind':'management','password':'12345678','role':{}}");

        assertThat(post(logIn("viewer"), "console/users/viewer/password", change)
                        .statusCode())
                .isEqualTo(403);
        assertThat(post(root, "console/users/root/password", change).body())
                .contains("cannot be allowed for the root user");
    }

    @Test
    void definitionsGiveAPasswordOnlyToAUserWithoutOne() {
        String request =
                "{'allowShortPasswords':%s,'definitions':{'users':[{'name':'old','fullAccess':true,'password':'%s'}]}}";
        assertThat(post(root, "console/definitions", request.formatted(false, "old"))
                        .body())
                .contains("but is 3; --allow-short-passwords");

        post(root, "console/definitions", request.formatted(true, "old"));
        assertThat(lastAuditMessage()).isEqualTo("Applied definitions, allowing short passwords");
        assertThat(post(root, "console/definitions", request.formatted(true, "new"))
                        .body())
                .contains("\"changes\":[]");
        assertThat(hasPassword("old", "old")).isTrue();
    }

    @Test
    void onlyRootSetsTheMissingPasswordOfAnExistingUser() {
        gateway.metadata.users().create(User.create("locked", User.UserType.APPLICATION, ""));
        post(root, "console/users", "{'name':'admin','kind':'management','password':'12345678'}");
        String request = "{'definitions':{'users':[{'name':'locked','password':'long enough'}]}}";

        assertThat(post(logIn("admin"), "console/definitions", request).body()).contains("only root sets");
        assertThat(hasPassword("locked", "long enough")).isFalse();

        post(root, "console/definitions", request);
        assertThat(hasPassword("locked", "long enough")).isTrue();
    }
}
