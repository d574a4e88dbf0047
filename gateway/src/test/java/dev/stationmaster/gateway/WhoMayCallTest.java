package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.auth.AdminTokensAt;
import dev.stationmaster.gateway.auth.Tokens;
import dev.stationmaster.gateway.broker.Credentials;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Every call of both APIs, however its target is written, is closed to whoever has no good token of that API;
/// but for those that stand in the two lists here.
@IntegrationTest
class WhoMayCallTest {
    private static final List<String> OPEN_TO_ALL_ON_4444 = List.of(
            "GET /",
            "GET /monitoring/status",
            "GET /monitoring/ready",
            "GET /openapi.json",
            "POST /auth/authenticate",
            "POST /auth/refreshToken");
    private static final List<String> OPEN_TO_ALL_ON_9000 = List.of(
            "POST /api/usermgmt/login",
            "POST /api/usermgmt/refreshToken",
            "GET /api/usermgmt/getSignUpFlag",
            "POST /api/usermgmt/addUserSignUp",
            "GET /api/status",
            "GET /api/monitoring/getClusterInfo",
            "GET /",
            "GET /live.json",
            "GET /web/{version}/{file}",
            "POST /api/console/logout",
            "GET /openapi.json");

    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        HttpResponse<String> made = RunningGateway.post(
                gateway.rest() + "/stations/orders/produce/single",
                "one",
                "Authorization",
                "Bearer " + gateway.token("root"),
                "Content-Type",
                "text/plain");
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> whatIsThere().contains("orders"));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void whatIsOpenStandsInAList() {
        assertThat(open(gateway.gateway.restRoutes())).containsExactlyInAnyOrderElementsOf(OPEN_TO_ALL_ON_4444);
        assertThat(open(gateway.gateway.apiRoutes())).containsExactlyInAnyOrderElementsOf(OPEN_TO_ALL_ON_9000);
    }

    private static List<String> open(List<Route> routes) {
        return routes.stream()
                .filter(route -> route.access() != Route.Access.TOKEN)
                .map(route -> route.method() + " " + route.path())
                .toList();
    }

    @Test
    void noSpellingGetsIntoTheManagementApiWithoutItsToken() throws IOException {
        String good = gateway.adminToken();
        refusesAll(
                gateway.api(),
                gateway.gateway.apiRoutes(),
                badTokens(
                        good,
                        AdminTokensAt.rootAt(
                                gateway.metadata.users(),
                                longAgo(),
                                RunningGateway.SECRET,
                                RunningGateway.REFRESH_SECRET),
                        gateway.token("root")));
    }

    @Test
    void noSpellingGetsIntoTheRestGatewayWithoutItsToken() throws IOException {
        Clock then = Clock.fixed(longAgo(), ZoneOffset.UTC);
        String expired = new Tokens(RunningGateway.SECRET, RunningGateway.REFRESH_SECRET, then)
                .issue(new Credentials("root", "memphis", "", 1), Duration.ofMinutes(15), Duration.ofHours(1))
                .jwt();
        refusesAll(
                gateway.rest(),
                gateway.gateway.restRoutes(),
                badTokens(gateway.token("root"), expired, gateway.adminToken()));
    }

    private static Instant longAgo() {
        return Instant.now().minus(Duration.ofDays(1));
    }

    /// Headers by what is wrong with them.
    private static Map<String, String> badTokens(String good, String expired, String ofOtherApi) {
        String[] parts = good.split("\\.");
        String none = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"none\",\"typ\":\"JWT\"}".getBytes(StandardCharsets.UTF_8));
        Map<String, String> tokens = new LinkedHashMap<>();
        tokens.put("no token", "");
        tokens.put("expired", bearer(expired));
        tokens.put("forged", bearer(parts[0] + "." + parts[1] + "." + new StringBuilder(parts[2]).reverse()));
        tokens.put("unsigned", bearer(none + "." + parts[1] + "."));
        tokens.put("another API's", bearer(ofOtherApi));
        return tokens;
    }

    private static String bearer(String token) {
        return "Authorization: Bearer " + token + "\r\n";
    }

    private static void refusesAll(String url, List<Route> routes, Map<String, String> badTokens) throws IOException {
        String before = whatIsThere();
        try (RawHttp client = new RawHttp(url)) {
            for (Route route : routes) {
                if (route.access() != Route.Access.TOKEN) {
                    continue;
                }
                String path = route.path()
                        .replace("{action}", "kill")
                        .replaceAll("\\{(name|station)}", "orders")
                        .replaceAll("\\{.*?}", "1");
                for (String target : spellings(url, path)) {
                    for (Map.Entry<String, String> token : badTokens.entrySet()) {
                        RawHttp.Answer answer = client.send(route.method(), target, token.getValue(), "{}");
                        // What is no call shows browsers the dashboard, which everybody may see.
                        if (!answer.body().contains("<div id=\"page\">")) {
                            assertThat(answer.status())
                                    .as(route.method() + " " + target + " with " + token.getKey())
                                    .isIn(400, 401, 404);
                        }
                    }
                }
                assertThat(client.send(route.method(), path, "", "").status())
                        .as(path)
                        .isEqualTo(401);
            }
        }
        assertThat(whatIsThere()).isEqualTo(before);
    }

    private static List<String> spellings(String url, String path) {
        String inner = path.substring(1);
        String first = "%" + Integer.toHexString(inner.charAt(0));
        int slash = path.indexOf('/', 1);
        return List.of(
                path,
                inner,
                path + "/",
                path + "//",
                "/" + path,
                "/." + path,
                "/x/.." + path,
                "/monitoring/status/../.." + path,
                path + "/.",
                path + "/..;/",
                path.toUpperCase(Locale.ROOT),
                "/" + first + inner.substring(1),
                "/%25" + first.substring(1) + inner.substring(1),
                "%2F" + inner,
                path.substring(0, slash) + "%2f" + path.substring(slash + 1),
                path.substring(0, slash) + "%c0%af" + path.substring(slash + 1),
                path.replace('/', '\\'),
                path + ";x=/api/status",
                path + "%00",
                path + "%20",
                path + "?/api/status",
                path + "#/api/status",
                url + path,
                "HTTP://x" + path,
                "x:" + path);
    }

    private static String whatIsThere() {
        String token = "Bearer " + gateway.adminToken();
        return RunningGateway.get(gateway.api() + "/api/stations/getStations", "Authorization", token)
                .body();
    }

    @Test
    void theRightTokenAndThePlainSpellingReachEachCall() throws IOException {
        String admin = gateway.adminToken();
        reachesAll(gateway.api(), gateway.gateway.apiRoutes(), () -> admin);
        // A new one each time, for one of the calls ends it.
        reachesAll(gateway.rest(), gateway.gateway.restRoutes(), () -> gateway.token("root"));
    }

    /// What changes something is given names that do not exist, and may say so.
    private static void reachesAll(String url, List<Route> routes, Supplier<String> token) throws IOException {
        try (RawHttp client = new RawHttp(url)) {
            for (Route route : routes) {
                // Streams of events never end, which this client waits for.
                boolean isEndless =
                        route.path().endsWith("/events") || route.path().endsWith("/tail");
                if (route.access() == Route.Access.LOGIN || isEndless) {
                    continue;
                }
                boolean reads = route.method().equals("GET");
                String path = route.path()
                        .replaceAll("\\{(name|station)}", reads ? "orders" : "absent")
                        .replaceAll("\\{.*?}", "1");
                RawHttp.Answer answer = client.send(route.method(), path, bearer(token.get()), "");
                assertThat(answer.status())
                        .as(route.method() + " " + path + ": " + answer.body())
                        .isNotIn(401, 403, 405, 500);
                assertThat(answer.body()).doesNotContain("Endpoint not found", "Not found", "Cannot " + route.method());
            }
        }
    }
}
