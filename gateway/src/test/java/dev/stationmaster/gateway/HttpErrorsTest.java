package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Status, headers and text of the responses to invalid requests, and unusual requests that are valid.
@IntegrationTest
class HttpErrorsTest {
    private static RunningGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        gateway.brokers.station("orders", 1);
        token = "Bearer " + gateway.adminToken();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> api(String method, String path, String body) {
        return call(method, gateway.api() + path, body, "Authorization", token);
    }

    @Test
    void every401NamesTheBearerScheme() {
        String wrong = "{\"username\":\"app\",\"password\":\"wrong\"}";
        assertThat(List.of(
                        get(gateway.api() + "/api/console/stations"),
                        post(gateway.api() + "/api/usermgmt/login", wrong),
                        get(gateway.rest() + "/stations/orders/tail"),
                        post(gateway.rest() + "/auth/authenticate", wrong, "Content-Type", "application/json")))
                .allSatisfy(response -> {
                    assertThat(response.statusCode()).isEqualTo(401);
                    assertThat(response.headers().allValues("WWW-Authenticate"))
                            .containsExactly("Bearer realm=\"Stationmaster\"");
                });
    }

    @Test
    void every405ListsTheAllowedMethods() {
        assertThat(api("PUT", "/api/console/stations/orders", "").headers().firstValue("Allow"))
                .contains("DELETE, GET, HEAD, POST, OPTIONS");
        assertThat(get(gateway.rest() + "/auth/authenticate").headers().firstValue("Allow"))
                .contains("POST, OPTIONS");
        assertThat(post(gateway.exporter(), "").headers().firstValue("Allow")).contains("GET, HEAD");
    }

    @Test
    void sizeLimitsAreNamedOnEveryPort() throws IOException {
        for (String url : List.of(gateway.api(), gateway.rest(), gateway.exporter())) {
            try (RawHttp client = new RawHttp(url)) {
                assertRejected(
                        client.send("GET", "/" + "p".repeat(16_400), "", ""),
                        414,
                        "bytes exceeds the limit of 16,384 bytes");
                assertRejected(
                        client.send("GET", "/", "Cookie: " + "c".repeat(16_400) + "\r\n", ""),
                        431,
                        "bytes exceed the limit of 16,384 bytes");
                assertRejected(
                        client.send("GET", "/", "A: b\r\n".repeat(120), ""),
                        431,
                        "122 headers exceed the limit of 100");
                assertRejected(
                        client.send("GET", "/", "", "b".repeat(5_000)),
                        413,
                        "5,000 bytes exceeds the limit of 4,096 bytes");
            }
        }
    }

    private static void assertRejected(RawHttp.Answer response, int status, String text) {
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body()).contains(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /api/console/stations/a%C2%85b              |                                         | control character
            GET  | /api/console/stations/a%E4b                 |                                         | not valid UTF-8
            GET  | /api/console/groups?station=a%1B%5B2J       |                                         | station contains the control character U+001B at position 2
            GET  | /api/console/deadletters?text=a%00          |                                         | text contains the control character U+0000
            GET  | /api/console/deadletters?group=M%FCller     |                                         | not valid UTF-8
            POST | /api/usermgmt/login                         | {"username":"ro\\u0000t","password":"x"} | username contains the control character U+0000 at position 3
            POST | /api/console/groups/reset                   | {"groups":[{"group":"a\\nb"}]}           | group contains the control character U+000A
            POST | /api/stations/useSchema                     | {"station_names":["a","b\\u007f"]}       | station_names contains the control character U+007F
            POST | /api/console/users                          | {"name":"u","description":"\\ud83d"}     | description contains the unpaired surrogate U+D83D
            GET  | /api/console/history/nodes?seconds=2w       |                                         | between 1 and 604800 seconds
            GET  | /api/console/history/nodes?seconds=1500ms   |                                         | multiple of one second
            GET  | /api/console/stations/orders/messages?from=time:noon |                                | noon
            """)
    void invalidTextIsABadRequest(String method, String path, String body, String message) {
        HttpResponse<String> response = api(method, path, body == null ? "" : body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        assertThat(response.body()).contains(message);
    }

    @Test
    void aRestLoginWithAControlCharacterIsABadRequest() {
        HttpResponse<String> response = post(
                gateway.rest() + "/auth/authenticate",
                "username=a%00&password=x",
                "Content-Type",
                "application/x-www-form-urlencoded");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("username contains the control character U+0000");
    }

    @Test
    void aMessageMayContainAnyCharacter() {
        assertThat(api("POST", "/api/console/stations/orders/messages", "{\"text\":\"a\\u0000\\n\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aQueryWithRawUtf8IsDecodedLikeAnEscapedOne() throws IOException {
        String raw = new String("größer".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        try (RawHttp client = new RawHttp(gateway.api())) {
            assertRejected(
                    client.send("GET", "/api/console/cluster?detail=" + raw, "Authorization: " + token + "\r\n", ""),
                    400,
                    "größer");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/console/history/nodes?seconds=1h30m",
                "/api/console/stations/orders?history=5+min",
                "/api/console/stations/orders/messages?from=time:2031-05-06&wait=0s",
                "/api/console/stations/orders/export?from=time:2h+ago&until=time:now"
            })
    void timesAndDurationsAreAccepted(String path) {
        HttpResponse<String> response = api("GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16LE, false", "UTF-16BE, true", "UTF-32LE, true"})
    void jsonIsReadInEveryUnicodeEncoding(Charset charset, boolean hasByteOrderMark) {
        byte[] login = ((hasByteOrderMark ? "\ufeff" : "") + "{\"username\":\"root\",\r\n\"password\":\"memphis\"}\r\n")
                .getBytes(charset);
        assertThat(post(gateway.api() + "/api/usermgmt/login", login).statusCode())
                .isEqualTo(200);
        assertThat(post(gateway.rest() + "/auth/authenticate", login, "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void jsonThatIsNotUnicodeIsABadRequest() {
        byte[] latin1 = "{\"name\":\"Köln\"}".getBytes(StandardCharsets.ISO_8859_1);
        byte[] brokenUtf32 = {0, 0, 0, '{', 0x7f, 0, 0, 0};
        for (byte[] body : List.of(latin1, brokenUtf32)) {
            assertThat(post(gateway.api() + "/api/console/stations", body, "Authorization", token)
                            .statusCode())
                    .isEqualTo(400);
            assertThat(post(gateway.rest() + "/auth/authenticate", body, "Content-Type", "application/json")
                            .statusCode())
                    .isEqualTo(400);
        }
    }
}
