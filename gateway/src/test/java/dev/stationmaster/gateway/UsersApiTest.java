package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// What is refused of users, and their forms for older clients.
@IntegrationTest
class UsersApiTest {
    private static RunningGateway gateway;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        ObjectNode config = Json.mapper().valueToTree(RunningGateway.config());
        gateway = new RunningGateway(
                new FakeBrokers(), Json.mapper().treeToValue(config.put("host", "0.0.0.0"), GatewayConfig.class));
        root = gateway.adminToken();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> call(String token, String method, String path, String body) {
        return RunningGateway.call(method, gateway.api() + "/api/" + path, body, "Authorization", "Bearer " + token);
    }

    private static String manager(String name) {
        String user = "{\"username\":\"%s\",\"password\":\"12345678\",\"user_type\":\"management\"}".formatted(name);
        call(root, "POST", "usermgmt/addUser", user);
        return RunningGateway.json(call("none", "POST", "usermgmt/login", user))
                .get("jwt")
                .asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users               | {"name":"a","password":"memphis"}         | 8 to 256 bytes long, but is 7
            users               | {"name":"$sm"}                            | 1 to 60 characters
            users               | {"name":"a","kind":"root"}                | application or management
            users               | {"name":"APP"}                            | already exists
            users               | {"name":"a","role":{"allowRead":["a b"]}} | Invalid pattern
            users/root/role     | {}                                        | cannot be assigned a role
            users/root/password | {"password":"memphis"}                    | only on the loopback
            """)
    void whatBreaksARuleIsRefusedAndChangesNothing(String path, String body, String said) {
        long before = gateway.metadata.users().version();
        assertThat(call(root, "POST", "console/" + path, body).body()).contains(said);
        assertThat(gateway.metadata.users().version()).isEqualTo(before);
    }

    /// The limits of a role keep one user well within a Raft log entry.
    @ParameterizedTest
    @CsvSource({"201, 120, limit of 200", "1, 121, 1 to 120"})
    void aUserWithTooLargeARoleIsNotCreated(int patterns, int length, String said) {
        String list = IntStream.range(100, 100 + patterns)
                .mapToObj(number -> '"' + "x".repeat(length - 3) + number + '"')
                .collect(Collectors.joining(","));
        String body = "{\"name\":\"large\",\"role\":{\"denyRead\":[" + list + "]}}";
        assertThat(call(root, "POST", "console/users", body).body()).contains(said);
        assertThat(gateway.metadata.users().byName("large")).isEmpty();
    }

    @Test
    void aPasswordIsMeasuredInBytes() {
        String body = "{\"password\":\"%s\"}";
        String path = "console/users/app/password";
        assertThat(call(root, "POST", path, body.formatted("ü".repeat(128))).statusCode())
                .isEqualTo(200);
        assertThat(call(root, "POST", path, body.formatted("ü".repeat(129))).body())
                .contains("but is 258");
    }

    @Test
    void aManagerTouchesNeitherRootNorHimselfAndHisTokenIsNotThatOfALaterNamesake() {
        String ann = manager("ann");
        assertThat(call(ann, "DELETE", "console/users/ROOT", "").statusCode()).isEqualTo(406);
        assertThat(call(ann, "DELETE", "console/users/ann", "").statusCode()).isEqualTo(406);
        assertThat(call(ann, "POST", "console/users/root/password", "{}").statusCode())
                .isEqualTo(403);
        assertThat(call(root, "DELETE", "usermgmt/removeUser", "{\"username\":\"ann\"}")
                        .body())
                .isEqualTo("{}");
        assertThat(call(manager("ann"), "GET", "console/me", "").statusCode()).isEqualTo(200);
        assertThat(call(ann, "GET", "console/me", "").statusCode()).isEqualTo(401);
    }

    @Test
    void olderClientsGetTheirFormsAndAnEmptyListIsARole() {
        JsonNode made = RunningGateway.json(call(
                root,
                "POST",
                "usermgmt/addUser",
                "{\"username\":\"Shop\",\"user_type\":\"application\",\"deny_read_permissions\":[]}"));
        User stored = gateway.metadata.users().byName("shop").orElseThrow();
        assertThat(stored.permissions()).isPresent();
        assertThat(PasswordHash.matches(made.get("broker_connection_creds").asString(), stored.passwordHash()))
                .isTrue();
        JsonNode all = RunningGateway.json(call(root, "GET", "usermgmt/getAllUsers", ""));
        assertThat(all.get("application_users").findValuesAsString("username")).containsExactly("app", "shop");
        assertThat(all.get("management_users").findValuesAsString("user_type")).contains("root");
        assertThat(all.findValuesAsString("password")).containsOnly("");
    }
}
