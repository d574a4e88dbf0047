package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.auth.KnownUser;
import dev.stationmaster.gateway.contract.Rights;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Roles with topic patterns in the management API.
class TopicRolesApiTest {
    private static RunningGateway gateway;
    private static String root;
    private static String topicsOnly;
    private static String oneDenied;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway(new FakeBrokers(), RunningGateway.config());
        root = gateway.adminToken();
        topicsOnly = user("ann", """
                {"allowRead":["devices/%u/#"],"allowWrite":["devices/%u/Living Room/+","devices/%c/#"]}""");
        oneDenied = user("bob", """
                {"allowRead":["*"],"allowWrite":["*"],"denyRead":["devices/Lock/#"],"denyWrite":["devices/Lock/#"]}""");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> call(String token, String method, String path, String body) {
        return RunningGateway.call(method, gateway.api() + "/api/" + path, body, "Authorization", "Bearer " + token);
    }

    private static String user(String name, String role) {
        String request =
                "{\"name\":\"%s\",\"kind\":\"management\",\"password\":\"12345678\",\"role\":%s}".formatted(name, role);
        assertThat(call(root, "POST", "console/users", request).statusCode()).isEqualTo(200);
        String login = "{\"username\":\"%s\",\"password\":\"12345678\"}".formatted(name);
        return RunningGateway.json(call("none", "POST", "usermgmt/login", login))
                .get("jwt")
                .asString();
    }

    private static Rights rightsOf(String user) {
        return KnownUser.of(gateway.metadata.users().byName(user).orElseThrow()).rights();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | console/stations/$/messages             |
            GET    | console/stations/$/messages/1/1         |
            GET    | console/stations/$/messages/1/1/journey |
            GET    | console/stations/$/export               |
            GET    | console/stations/$/schedules            |
            GET    | console/groups/$/g/messages             |
            GET    | console/deadletters?station=$           |
            POST   | console/deadletters/resend              | {"station":"$"}
            POST   | console/stations/$/messages             | {"text":"a","key":"Lock/set"}
            POST   | stations/produce                        | {"station_name":"$","message_payload":"a"}
            DELETE | console/stations/$                      |
            """)
    void aRequestForAWholeStationNeedsAllOfItsTopics(String method, String path, String body) {
        String sent = body == null ? "" : body;
        for (String token : List.of(topicsOnly, oneDenied)) {
            for (String station : List.of("mqtt", "devices", "DEVICES")) {
                assertThat(call(token, method, path.replace("$", station), sent.replace("$", station))
                                .statusCode())
                        .as(station)
                        .isEqualTo(403);
            }
        }
        assertThat(call(oneDenied, method, path.replace("$", "other"), sent.replace("$", "other"))
                        .statusCode())
                .isNotEqualTo(403);
    }

    @Test
    void theRefusalOfAClosedStationNamesThePattern() {
        assertThat(call(oneDenied, "GET", "console/stations/mqtt/messages", "").body())
                .contains("the role denies devices/Lock/#");
        assertThat(rightsOf("bob").mayRead("stream:mqtt$1")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"mqtt", "devices"})
    void singleTopicsHaveTheSameRightsInEitherStation(String station) {
        Rights ann = rightsOf("ann");
        assertThat(ann.mayReadTopic(station, "devices/ann/state")).isTrue();
        assertThat(ann.mayReadTopic(station, "devices/bob/state")).isFalse();
        assertThat(ann.mayWriteTopic(station, "devices/ann/Living Room/set")).isTrue();
        assertThat(ann.mayWriteTopic(station, "devices/ann/state")).isFalse();
        assertThat(rightsOf("bob").mayReadTopic(station, "devices/ann/state")).isTrue();
        assertThat(rightsOf("bob").mayReadTopic(station, "devices/Lock/state")).isFalse();
    }

    @Test
    void definitionsKeepThePatternsAsTheyWereGiven() {
        String exported = call(root, "GET", "console/definitions", "").body();
        assertThat(exported)
                .contains("devices/%u/Living%20Room/+", "devices/Lock/#")
                .doesNotContain("**");
        JsonNode users = RunningGateway.json(call(root, "GET", "console/definitions", ""))
                .findValue("users");
        Rights before = rightsOf("bob");
        assertThat(call(root, "DELETE", "console/users/bob/role", "").statusCode())
                .isEqualTo(200);
        assertThat(call(root, "POST", "console/definitions", "{\"definitions\":{\"users\":" + users + "}}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(rightsOf("bob")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/#/b      | # the last one
            a/b+       | a whole level
            a/*        | the wildcards of topics are + and #
            a/%d       | % must begin %u
            a/%u-%c    | only one placeholder
            $share/g/a | leave out $share
            topic:     | 1 to 256 bytes
            """)
    void anInvalidPatternIsNamedWithItsRule(String pattern, String rule) {
        HttpResponse<String> response =
                call(root, "POST", "console/users/ann/role", "{\"denyRead\":[\"" + pattern + "\"]}");
        assertThat(response.statusCode()).isEqualTo(406);
        assertThat(response.body()).contains("Invalid topic pattern", pattern, rule);
    }
}
