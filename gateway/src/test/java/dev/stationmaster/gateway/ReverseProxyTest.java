package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.json;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A gateway that trusts the loopback address as a proxy; the tests send what a proxy would.
@IntegrationTest
class ReverseProxyTest {
    private static final String LOGIN = "{\"username\":\"root\",\"password\":\"memphis\"}";
    private static final String FOR = "X-Forwarded-For";
    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway(new FakeBrokers(), RunningGateway.config(null, List.of("127.0.0.0/8")));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> login(String body, String... headers) {
        return post(gateway.api() + "/api/usermgmt/login", body, headers);
    }

    @Test
    void aLockoutAppliesToOneClientOfTheProxy() {
        String wrong = LOGIN.replace("memphis", "guess");
        HttpResponse<String> last = login(wrong, FOR, "203.0.113.5");
        for (int i = 0; i < 12 && last.statusCode() != 429; i++) {
            last = login(wrong, FOR, "198.51.100." + i + ", 203.0.113.5");
        }
        assertThat(last.statusCode()).isEqualTo(429);
        assertThat(last.body()).contains("203.0.113.5");
        assertThat(login(LOGIN, FOR, "203.0.113.6").statusCode()).isEqualTo(200);
    }

    @Test
    void theAuditLogHasTheClientsAddress() {
        String token = "Bearer " + gateway.adminToken();
        post(
                gateway.api() + "/api/console/stations",
                "{\"name\":\"audited\"}",
                "Authorization",
                token,
                "Forwarded",
                "for=203.0.113.7");
        assertThat(json(get(gateway.api() + "/api/console/activity", "Authorization", token))
                        .findValuesAsString("address"))
                .containsExactly("203.0.113.7");
    }

    @ParameterizedTest
    @CsvSource({
        "https, https://mq.example, 200",
        "https, https://other.example, 403",
        "https, http://mq.example, 403",
        "http, http://mq.example, 403"
    })
    void theProxysOwnOriginIsAllowedOverTls(String scheme, String origin, int status) {
        assertThat(login(LOGIN, "Origin", origin, "X-Forwarded-Proto", scheme, "X-Forwarded-Host", "mq.example")
                        .statusCode())
                .isEqualTo(status);
    }

    @Test
    void cookiesFollowTheProxysSchemeAndPath() {
        assertThat(login(LOGIN, "X-Forwarded-Proto", "https", "X-Forwarded-Prefix", "/ops/mq/")
                        .headers()
                        .allValues("Set-Cookie"))
                .hasSize(2)
                .allSatisfy(
                        cookie -> assertThat(cookie).contains("; Path=/ops/mq;").endsWith("; Secure"));
        assertThat(login(LOGIN, "X-Forwarded-Prefix", "/a; Domain=example")
                        .headers()
                        .allValues("Set-Cookie"))
                .hasSize(2)
                .allSatisfy(cookie -> assertThat(cookie).contains("; Path=/;").doesNotContain("Secure", "Domain"));
    }

    @ParameterizedTest
    @CsvSource({
        "/ops/mq/, /, ''",
        "/ops/mq/stations/, /stations/, ''",
        "/ops/mq/groups/orders/billing, /groups/orders/billing, ''",
        "/ops/mq, /, /ops/mq",
        "/ops/mq/, /, //other.example",
        "/ops/mq/, /, /\"><b>",
        "/ops/mq/, /, /a/.."
    })
    void theDashboardLoadsItsFilesUnderTheProxysPath(String browserPath, String path, String prefix) {
        URI page = URI.create("https://mq.example" + browserPath);
        String html = get(gateway.api() + path, "X-Forwarded-Prefix", prefix).body();
        assertThat(Pattern.compile("(?:href|src)=\"([^\"]*)\"")
                        .matcher(html)
                        .results()
                        .map(link -> page.resolve(link.group(1)).toString()))
                .isNotEmpty()
                .allMatch(url -> url.startsWith("https://mq.example/ops/mq/web/"));
    }

    @Test
    void eventStreamsTurnProxyBufferingOff() throws IOException {
        try (RawHttp client = new RawHttp(gateway.api())) {
            assertThat(client.send(
                                    "GET",
                                    "/api/console/events",
                                    "Authorization: Bearer " + gateway.adminToken() + "\r\n",
                                    "")
                            .head())
                    .containsIgnoringCase("X-Accel-Buffering: no");
        }
    }
}
