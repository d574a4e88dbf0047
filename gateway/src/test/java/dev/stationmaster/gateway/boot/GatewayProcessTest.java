package dev.stationmaster.gateway.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// What the process prints and how it ends.
@IntegrationTest
class GatewayProcessTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private int run(InputStream in, String... args) {
        return run(Map.of(), in, args);
    }

    private int run(Map<String, String> environment, InputStream in, String... args) {
        return GatewayProcess.run(args, environment, in, new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    private JsonNode line() {
        String text = out.toString(StandardCharsets.UTF_8);
        assertThat(text.lines()).hasSize(1);
        return Json.mapper().readTree(text);
    }

    private String config(int restPort) {
        Path file = directory.resolve("gateway.json");
        new GatewayConfig(
                        "127.0.0.1",
                        new GatewayConfig.Ports(restPort, 0, 0),
                        List.of("nats://127.0.0.1:" + TestPorts.next()),
                        List.of(),
                        "$sm",
                        "x",
                        new GatewayConfig.Metadata(
                                "jdbc:postgresql://127.0.0.1:" + TestPorts.next() + "/none", "u", "p"),
                        null,
                        null,
                        "one secret",
                        "another secret",
                        List.of(),
                        "",
                        null)
                .write(file);
        return file.toString();
    }

    @Test
    void isReadyWithoutBrokersAndDatabaseAndEndsWithItsStandardInput() {
        assertThat(run(new ByteArrayInputStream(new byte[0]), "--config", config(0)))
                .isZero();
        assertThat(line().path("event").asString()).isEqualTo("ready");
        assertThat(line().path("rest").asString()).startsWith("http://127.0.0.1:");
        assertThat(line().path("exporter").asString()).endsWith("/metrics");
        assertThat(line().path("pid").asLong()).isPositive();
    }

    @Test
    void namesATakenPort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String config = config(taken.getLocalPort());
            assertThat(run(InputStream.nullInputStream(), "--config", config)).isEqualTo(3);
            assertThat(line().path("code").asString()).isEqualTo("SM-PORT-TAKEN");
            assertThat(line().path("message").asString()).contains(Integer.toString(taken.getLocalPort()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "garbage|gateway.json",
                "{}|brokers is empty",
                "{\"brokers\":[\"nats://x:1\"],\"internalUser\":\"u\",\"internalPassword\":\"p\"}|jwtSecret is missing",
                "{\"ports\":{\"rest\":99999}}|ports.rest is 99999 (expected: 0 to 65535)",
            })
    void saysWhatIsWrongWithItsConfiguration(String text, String problem) throws IOException {
        Path file = Files.writeString(directory.resolve("gateway.json"), text);
        assertThat(run(InputStream.nullInputStream(), "--config", file.toString()))
                .isEqualTo(2);
        assertThat(line().path("code").asString()).isEqualTo("SM-CONFIG-INVALID");
        assertThat(line().path("message").asString()).contains(problem);
    }

    @Test
    void namesEachVariableThatIsWrong() {
        Map<String, String> environment =
                Map.of("HTTP_PORT", "\"99999\"", "REST_GW_ACCESS_LOG", "maybe", "JWT_EXPIRES_IN_MINUTES", "'20'");
        assertThat(run(environment, InputStream.nullInputStream(), "--config", config(0)))
                .isEqualTo(2);
        assertThat(line().path("message").asString())
                .isEqualTo("Invalid environment variables: HTTP_PORT is 99999 (expected: 0 to 65535);"
                        + " REST_GW_ACCESS_LOG is maybe (expected: true or false)");
    }

    @Test
    void warnsOfEachVariableThatChangesNothing() {
        Map<String, String> environment = Map.of(
                "USER_PASS_BASED_AUTH", "\"true\"",
                "CONNECTION_TOKEN", "memphis",
                "ROOT_USER", "root",
                "ROOT_PASSWORD", "memphis",
                "CLOUD_ENV", "1",
                "DEBUG", "express:*");
        assertThat(run(environment, InputStream.nullInputStream(), "--config", config(0)))
                .isZero();
        assertThat(line().path("warnings").toString())
                .isEqualTo(
                        "[\"CONNECTION_TOKEN has no effect: use `stationmaster up --token` to set a connection token; password login is always enabled\","
                                + "\"CLOUD_ENV has no effect: only one account is supported\"]");
    }

    @Test
    void neverShowsASecretThatIsWrong() {
        Map<String, String> environment =
                Map.of("JWT_SECRET", "hidden", "REFRESH_JWT_SECRET", "hidden", "REST_GW_NAMELESS_TOKENS", "yes");
        assertThat(run(environment, InputStream.nullInputStream(), "--config", config(0)))
                .isEqualTo(2);
        assertThat(line().path("message").asString())
                .isEqualTo(
                        "Invalid environment variables: REFRESH_JWT_SECRET is the same as JWT_SECRET (expected: a different secret);"
                                + " ROOT_PASSWORD is not set (expected: the password of root, required by REST_GW_NAMELESS_TOKENS)");
    }

    @Test
    void saysHowItIsUsed() {
        assertThat(run(InputStream.nullInputStream())).isEqualTo(2);
        assertThat(line().path("code").asString()).isEqualTo("SM-USAGE");
        out.reset();
        assertThat(run(
                        InputStream.nullInputStream(),
                        "--config",
                        directory.resolve("none").toString()))
                .isEqualTo(2);
    }

    @Test
    void waitsForTheEndOfAPipeThatCannotBeSkippedAsOnWindows() {
        AtomicBoolean ended = new AtomicBoolean();
        InputStream pipe = new InputStream() {
            @Override
            public long skip(long count) throws IOException {
                throw new IOException("Incorrect function");
            }

            @Override
            public int read() {
                ended.set(true);
                return -1;
            }
        };
        assertThat(run(pipe, "--config", config(0))).isZero();
        assertThat(ended).isTrue();
    }
}
