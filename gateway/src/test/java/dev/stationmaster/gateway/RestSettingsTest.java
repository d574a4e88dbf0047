package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.json;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;
import dev.stationmaster.gateway.boot.Gateway;
import dev.stationmaster.gateway.export.MetricsSettings;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// What users set for the REST gateway, and tokens that end before their time.
@StartsProcesses
class RestSettingsTest {
    private static final String[] JSON = {"Content-Type", "application/json"};

    @TempDir
    private Path folder;

    private static JsonNode login(RunningGateway gateway) {
        return json(
                post(gateway.rest() + "/auth/authenticate", "{\"username\":\"root\",\"password\":\"memphis\"}", JSON));
    }

    private static int produce(RunningGateway gateway, String token, String... more) {
        String[] headers = {"Authorization", "Bearer " + token, "Content-Type", "text/plain", "Cookie", "a=b"};
        return post(gateway.rest() + "/stations/set/produce/single", "x", headers)
                .statusCode();
    }

    @Test
    void theEnvironmentSetsLifetimesHeadersAndUsage() throws IOException {
        Map<String, String> environment = Map.of(
                "JWT_EXPIRES_IN_MINUTES", "\"20\"",
                "REFRESH_JWT_EXPIRES_IN_MINUTES", "40",
                "FORWARD_HEADERS", "cookie, host, authorization",
                "DEV_ENV", "\"true\"");
        try (RunningGateway gateway = new RunningGateway(environment)) {
            JsonNode pair = login(gateway);
            assertThat(pair.path("expires_in").asLong()).isEqualTo(20 * 60_000);
            assertThat(pair.path("refresh_token_expires_in").asLong()).isEqualTo(40 * 60_000);
            assertThat(produce(gateway, pair.path("jwt").asString())).isEqualTo(200);
            assertThat(gateway.brokers.messages("set$1").getFirst().headers().stream()
                            .map(Map.Entry::getKey)
                            .filter(name -> !name.startsWith("$")))
                    .containsExactlyInAnyOrder("Cookie", "Host");
            JsonNode usage = json(get(gateway.rest() + "/monitoring/getResourcesUtilization"));
            assertThat(usage.path("memory").asDouble()).isPositive();
            assertThat(usage.properties()).hasSize(3);
        }
    }

    @Test
    void requestsWaitForTheBrokerNoLongerThanIsSet() throws IOException {
        Map<String, String> environment =
                Map.of("REST_GW_ACK_TIMEOUT_MS", "77000", "REST_GW_CONSUME_WAIT_MAX_MS", "200");
        try (RunningGateway gateway = new RunningGateway(environment)) {
            String token = gateway.token("root");
            assertThat(produce(gateway, token)).isEqualTo(200);
            assertThat(gateway.brokers.publishTimeouts).containsExactly(Duration.ofSeconds(77));

            String[] headers = {"Authorization", "Bearer " + token, "Content-Type", "application/json"};
            String body = "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":5000}";
            assertThat(post(gateway.rest() + "/stations/empty/consume/batch", body, headers)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(gateway.brokers.pullWaits).isNotEmpty().allMatch(wait -> wait.toMillis() <= 200);
        }
    }

    @Test
    void refreshTokensOfAGatewayWithTheSameSecretAreAccepted() throws IOException {
        String old = JWT.create()
                .withClaim("username", "root")
                .withClaim("password", "memphis")
                .withExpiresAt(Instant.now().plusSeconds(600))
                .sign(Algorithm.HMAC256("of the old gateway"));
        try (RunningGateway gateway = new RunningGateway(Map.of("REFRESH_JWT_SECRET", "of the old gateway"))) {
            String body = "{\"jwt_refresh_token\":\"" + old + "\"}";
            assertThat(post(gateway.rest() + "/auth/refreshToken", body, JSON).statusCode())
                    .isEqualTo(200);
        }
    }

    /// The first gateways gave them to anybody who knew the brokers' token.
    @Test
    void aTokenThatNamesNobodyMayProduceWhereThatIsWanted() throws IOException {
        String old = nameless(RunningGateway.SECRET);
        String refresh = "{\"jwt_refresh_token\":\"" + nameless(RunningGateway.REFRESH_SECRET) + "\"}";
        try (RunningGateway gateway = new RunningGateway()) {
            assertThat(produce(gateway, old)).isEqualTo(401);
            assertThat(post(gateway.rest() + "/auth/refreshToken", refresh, JSON)
                            .statusCode())
                    .isEqualTo(401);
        }
        Map<String, String> environment =
                Map.of("REST_GW_NAMELESS_TOKENS", "true", "ROOT_USER", "root", "ROOT_PASSWORD", "\"memphis\"");
        try (RunningGateway gateway = new RunningGateway(environment)) {
            JsonNode renewed = json(post(gateway.rest() + "/auth/refreshToken", refresh, JSON));
            for (String token : List.of(old, renewed.path("jwt").asString())) {
                assertThat(produce(gateway, token)).isEqualTo(200);
                assertThat(consume(gateway, token)).isEqualTo(401);
            }
            assertThat(consume(gateway, gateway.token("root"))).isEqualTo(200);
        }
    }

    private static String nameless(String secret) {
        return JWT.create().withExpiresAt(Instant.now().plusSeconds(600)).sign(Algorithm.HMAC256(secret));
    }

    private static int consume(RunningGateway gateway, String token) {
        return post(
                        gateway.rest() + "/stations/set/consume/batch",
                        "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100}",
                        "Authorization",
                        "Bearer " + token,
                        "Content-Type",
                        "application/json")
                .statusCode();
    }

    @Test
    void tokensOfAGatewayWithTheSameSecretGoOn() throws IOException {
        String old = JWT.create()
                .withClaim("username", "root")
                .withClaim("password", "memphis")
                .withExpiresAt(Instant.now().plusSeconds(600))
                .sign(Algorithm.HMAC256("of the old gateway"));
        try (RunningGateway gateway = new RunningGateway(Map.of("JWT_SECRET", "'of the old gateway'"))) {
            assertThat(produce(gateway, old)).isEqualTo(200);
            assertThat(produce(gateway, gateway.token("root"))).isEqualTo(200);
            // Only the REST gateway's: whoever could sign these for the management API needed no password.
            assertThat(get(gateway.api() + "/api/stations/getAllStations", "Authorization", "Bearer " + old)
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void bodiesAndConnectionsHaveTheLimitsThatAreSet() throws IOException {
        Map<String, String> environment = Map.of("REST_GW_BODY_BYTES_MAX", "2000", "REST_GW_CONNECTIONS_MAX", "1");
        try (RunningGateway gateway = new RunningGateway(environment);
                Socket idle = new Socket("127.0.0.1", URI.create(gateway.rest()).getPort())) {
            String[] headers = {"Authorization", "Bearer " + gateway.token("root"), "Content-Type", "text/plain"};
            String url = gateway.rest() + "/stations/set/produce/single";
            assertThat(post(url, "x".repeat(2000), headers).statusCode()).isEqualTo(200);
            assertThat(post(url, "x".repeat(2001), headers).statusCode()).isEqualTo(413);
            idle.setSoTimeout(60_000);
            assertThat(idle.getInputStream().read()).isNegative();
        }
    }

    @Test
    void theAccessLogHasALineForEachRequestAndNoTokenInIt() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger("access");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        log.setLevel(Level.INFO);
        try (RunningGateway gateway = new RunningGateway(Map.of("REST_GW_ACCESS_LOG", "true"))) {
            get(gateway.rest() + "/nothing?authorization=" + gateway.token("root"));
            get(gateway.rest() + "/stations/x/tail?authorization=wrong");
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .map(line -> line.replaceAll("\\d+ ms", "n ms"))
                .containsExactly(
                        "200 - n ms POST /auth/authenticate",
                        "404 - n ms GET /nothing",
                        "401 - n ms GET /stations/x/tail");
    }

    @Test
    void oneWhoCallsTooOftenIsToldHowLongToWait() throws IOException {
        try (RunningGateway gateway = new RunningGateway(Map.of("REST_GW_REQUESTS_PER_SECOND", "1"))) {
            String[] root = {"Authorization", "Bearer " + gateway.token("root")};
            String url = gateway.rest() + "/nothing";
            var refused = IntStream.range(0, 200)
                    .mapToObj(_ -> get(url, root))
                    .filter(answer -> answer.statusCode() == 429)
                    .findFirst()
                    .orElseThrow();
            assertThat(refused.headers().firstValue("Retry-After")).contains("1");
            assertThat(get(url, "Authorization", "Bearer " + gateway.token("app"))
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void whoLogsOutEndsAllTokensOfHisLoginAndNoOther() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            JsonNode first = login(gateway);
            JsonNode other = login(gateway);
            String refresh = "{\"jwt_refresh_token\":\""
                    + first.path("jwt_refresh_token").asString() + "\"}";
            String renewed = json(post(gateway.rest() + "/auth/refreshToken", refresh, JSON))
                    .path("jwt")
                    .asString();
            assertThat(produce(gateway, renewed)).isEqualTo(200);
            assertThat(post(
                                    gateway.rest() + "/auth/logout",
                                    "",
                                    "Authorization",
                                    "Bearer " + first.path("jwt").asString())
                            .statusCode())
                    .isEqualTo(200);
            assertThat(produce(gateway, renewed)).isEqualTo(401);
            assertThat(post(gateway.rest() + "/auth/refreshToken", refresh, JSON)
                            .statusCode())
                    .isEqualTo(401);
            assertThat(produce(gateway, other.path("jwt").asString())).isEqualTo(200);

            try (Gateway second = Gateway.start(
                    RunningGateway.config(),
                    RestSettings.DEFAULT,
                    MetricsSettings.DEFAULT,
                    gateway.brokers,
                    gateway.metadata)) {
                String[] headers = {"Authorization", "Bearer " + renewed, "Content-Type", "text/plain"};
                assertThat(post(second.addresses().rest() + "/stations/set/produce/single", "x", headers)
                                .statusCode())
                        .isEqualTo(401);
            }
        }
    }

    @Test
    void aTokenEndsWithThePasswordItWasGivenFor() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            String token = gateway.token("root");
            assertThat(produce(gateway, token)).isEqualTo(200);
            gateway.metadata.users().setPasswordHash("root", PasswordHash.of("other"));
            gateway.brokers.password = "other";
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> produce(gateway, token) == 401);
        }
    }

    @Test
    void speaksTlsWithTheGivenFiles() throws Exception {
        KeyStore keys = keys();
        Path certificate = pem("CERTIFICATE", keys.getCertificate("k").getEncoded());
        Path key = pem("PRIVATE KEY", keys.getKey("k", "secret".toCharArray()).getEncoded());
        Map<String, String> environment =
                Map.of("REST_GW_TLS_CERT_PATH", certificate.toString(), "REST_GW_TLS_KEY_PATH", key.toString());
        try (RunningGateway gateway = new RunningGateway(environment)) {
            assertThat(gateway.rest()).startsWith("https://127.0.0.1:");
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(keys);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            for (String path : new String[] {"/monitoring/status", "/"}) {
                var call = (HttpsURLConnection)
                        URI.create(gateway.rest() + path).toURL().openConnection();
                call.setSSLSocketFactory(context.getSocketFactory());
                call.setRequestProperty("Connection", "close");
                try (InputStream body = call.getInputStream()) {
                    assertThat(new String(body.readAllBytes())).contains("\"status\":\"ok\"");
                }
            }
        }
    }

    /// A key with a certificate for 127.0.0.1, made by the JDK's own tool.
    private KeyStore keys() throws Exception {
        Path store = folder.resolve("keys.p12");
        Process tool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "k",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        "secret")
                .inheritIO()
                .start();
        assertThat(tool.waitFor()).isZero();
        return KeyStore.getInstance(store.toFile(), "secret".toCharArray());
    }

    private Path pem(String kind, byte[] bytes) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return Files.writeString(
                folder.resolve(kind.replace(' ', '-') + ".pem"),
                "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }
}
