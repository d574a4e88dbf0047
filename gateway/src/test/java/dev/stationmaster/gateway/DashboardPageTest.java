package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.json;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What browsers get from port 9000.
@IntegrationTest
class DashboardPageTest {
    private static final Pattern FILE = Pattern.compile("/web/[0-9a-f]{12}/([a-z0-9.-]+)");
    private static final Pattern IMPORT = Pattern.compile("from '\\./([a-z-]+\\.js)'");
    private static final Pattern ELSEWHERE =
            Pattern.compile("\\b(?:https?:)?//[a-z0-9-]+\\.[a-z]+", Pattern.CASE_INSENSITIVE);

    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/stations/orders", "/dead-letters?station=orders", "/no/such/page", "/index.html"})
    void everyAddressThatIsNoCallIsThePage(String address) {
        HttpResponse<String> page = get(gateway.api() + address);
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains(
                        "default-src 'none'",
                        "script-src 'self'",
                        "frame-ancestors 'none'",
                        "require-trusted-types-for")
                .doesNotContain("unsafe");
        assertThat(page.body()).contains("<div id=\"page\">");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api", "/api/nothing", "/API/console/nothing", "/api/console/stations"})
    void callsAreNeverThePage(String address) {
        assertThat(get(gateway.api() + address).statusCode()).isEqualTo(401);
    }

    @Test
    void onlyReadingAsksForAPage() {
        assertThat(post(gateway.api() + "/stations/orders", "{}").statusCode()).isEqualTo(401);
        assertThat(call("HEAD", gateway.api() + "/stations/orders", "").statusCode())
                .isEqualTo(200);
    }

    @Test
    void filesAreNamedByThePageKeptByBrowsersAndNeedNoOtherHost() {
        String page = get(gateway.api() + "/").body();
        List<String> named = new ArrayList<>();
        for (MatchResult file : FILE.matcher(page).results().toList()) {
            HttpResponse<String> answer = get(gateway.api() + file.group());
            assertThat(answer.statusCode()).as(file.group()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Cache-Control").orElseThrow())
                    .contains("immutable");
            assertThat(answer.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
            named.add(file.group(1));
            if (file.group(1).endsWith(".js")) {
                assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
                        .startsWith("text/javascript");
                IMPORT.matcher(answer.body())
                        .results()
                        .forEach(wanted -> assertThat(page)
                                .as("%s imports it: the page has it loaded at once", file.group(1))
                                .contains("/" + wanted.group(1) + "\""));
            }
            if (!file.group(1).endsWith(".svg")) {
                assertThat(ELSEWHERE.matcher(answer.body()).find())
                        .as(file.group(1))
                        .isFalse();
            }
        }
        assertThat(named)
                .contains("main.js", "lit-html.js", "look.css", "inter.woff2")
                .doesNotHaveDuplicates();
    }

    @Test
    void aFileOfAnotherVersionIsNotThere() {
        HttpResponse<String> old = get(gateway.api() + "/web/000000000000/main.js");
        assertThat(old.statusCode()).isEqualTo(404);
        assertThat(old.body()).contains("reload the page");
    }

    @Test
    void signingOutTakesBackTheCookies() {
        HttpResponse<String> out = post(gateway.api() + "/api/console/logout", "{}");
        assertThat(out.headers().allValues("Set-Cookie")).hasSize(2).allMatch(cookie -> cookie.contains("Max-Age=0"));
    }

    @Test
    void clustersOnOneMachineDoNotTakeEachOthersSession() {
        HttpResponse<String> login =
                post(gateway.api() + "/api/usermgmt/login", "{\"username\":\"root\",\"password\":\"memphis\"}");
        String port = gateway.api().substring(gateway.api().lastIndexOf(':') + 1);
        String own = login.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith("stationmaster-" + port + "="))
                .findFirst()
                .orElseThrow();
        // The cookie that all have in common is by now that of another cluster.
        HttpResponse<String> refreshed = post(
                gateway.api() + "/api/usermgmt/refreshToken",
                "",
                "Cookie",
                "memphis-jwt-refresh-token=elsewhere; " + own.split(";", 2)[0]);
        assertThat(json(refreshed).path("username").asString()).isEqualTo("root");
    }

    @Test
    void theOverviewHasWhatItsPageNeeds() {
        var overview =
                json(get(gateway.api() + "/api/console/overview", "Authorization", "Bearer " + gateway.adminToken()));
        assertThat(overview.path("state").asString()).isEqualTo("healthy");
        assertThat(overview.path("nodes").size()).isEqualTo(1);
        assertThat(overview.path("trouble").isNull()).isTrue();
        assertThat(overview.path("recent").path("stepMillis").asInt()).isEqualTo(15_000);
    }
}
