package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Input past the limits in `docs/limits.md` is refused with the limit and the value. The limits of the HTTP server, of
/// webhooks, of schema references and of configuration files are tested with those parts.
@NeedsPosix
@UsesSharedClusters
class InputLimitsTest {
    private static final String STATION = "input-limits";

    @TempDir
    static Path directory;

    private static RunningCluster cluster;

    @BeforeAll
    static void createStation() {
        cluster = SharedClusters.singleNode();
        assertThat(cluster.run("station", "create", STATION).exit()).isZero();
    }

    @TestFactory
    Stream<DynamicTest> messagesAndStations() throws IOException {
        String large =
                Files.write(directory.resolve("large"), new byte[9_000_001]).toString();
        return Stream.of(
                refused("message", 8_388_608, 9_000_001, cli("produce " + STATION + " --file", large)),
                refused("headers", "64k", "70\\d{3}", cli("produce " + STATION + " m --header", "h=" + x(70_000))),
                refused("station name", 128, 131, cli("station create", x(131))),
                refused("group name", 128, 132, cli("consume " + STATION + " --wait 1 --group", x(132))),
                refused("tag", 20, x(23), cli("station edit " + STATION + " --add-tag", x(23))),
                refused("partitions", 10_000, 10_007, cli("station create too-wide --partitions 10007")),
                refused(
                        "retention",
                        3_153_600_000L,
                        3_153_600_007L,
                        cli("station create too-old --retention age=3153600007")),
                refused(
                        "idempotency window",
                        "24 hours",
                        86_400_007,
                        cli("station create too-long --retention age=9d --idempotency-window 86400007ms")),
                refused(
                        "groups in a reset",
                        100,
                        103,
                        cli("group reset --start --station " + STATION + " " + list(103, " ", i -> "g" + i))));
    }

    @TestFactory
    Stream<DynamicTest> usersAndSchemas() throws IOException {
        String small = Files.writeString(directory.resolve("small.json"), "{}").toString();
        String large = Files.writeString(directory.resolve("large.json"), "{\"title\":\"" + x(250_007 - 12) + "\"}")
                .toString();
        return Stream.of(
                refused("user name", 60, x(63), cli("user add", x(63))),
                refused("password", 256, 259, cli("user add limited --new-password", x(259))),
                refused("role patterns", 200, 203, cli("user add limited --read", list(203, ",", i -> "s" + i))),
                refused("role pattern", 120, x(123), cli("user add limited --read", x(123))),
                refused("schema name", 128, 133, cli("schema add", x(133), small)),
                refused("schema text", 250_000, 250_007, cli("schema add too-large", large)));
    }

    @TestFactory
    Stream<DynamicTest> filtersAndDeadLetters() {
        String resend = "dls resend --station " + STATION;
        return Stream.of(
                refused("filter", 4_000, 4_007, cli("search " + STATION, "a = " + x(4_003))),
                refused("search text", 256, 259, cli("dls ls --text", x(259))),
                refused("edits", 50, 53, cli(resend + " " + list(53, " ", i -> "--set a=" + i))),
                refused("edit", 4_000, 4_007, cli(resend + " --set", "a=\"" + x(4_003) + "\"")),
                refused("retention", "30d", "31d", cli("dls keep 31d")),
                refused(
                        "IDs",
                        10_000,
                        10_003,
                        () -> HttpLogin.ofApi(cluster, "root", "memphis")
                                .call(
                                        "POST",
                                        cluster.ready().get("api").asString() + "/api/console/deadletters/drop",
                                        "{\"ids\":[" + list(10_003, ",", i -> "" + (i + 900_000)) + "]}")
                                .body()));
    }

    @TestFactory
    Stream<DynamicTest> otherInterfaces() {
        String consumer = Product.JSON.writeValueAsString(Map.of(
                "stream_name", STATION + "$1", "config", Map.of("durable_name", x(259), "ack_policy", "explicit")));
        return Stream.of(
                refused(
                        "consume batch",
                        5_000,
                        5_003,
                        () -> HttpLogin.ofRest(cluster, "root", "memphis")
                                .call(
                                        "POST",
                                        cluster.rest() + "/stations/" + STATION + "/consume/batch",
                                        "{\"consumer_name\":\"c\",\"batch_size\":5003}")
                                .body()),
                refused(
                        "stream name",
                        255,
                        258,
                        () -> request("STREAM.CREATE." + x(258), "{\"name\":\"" + x(258) + "\"}")),
                refused(
                        "consumer name",
                        255,
                        259,
                        () -> request("CONSUMER.CREATE." + STATION + "$1." + x(259), consumer)));
    }

    /// `limit` and `value` are numbers, or patterns for how the message writes them.
    private static DynamicTest refused(String what, Object limit, Object value, Callable<String> error) {
        return dynamicTest(
                what,
                () -> assertThat(error.call().replaceAll("(?<=\\d),(?=\\d{3})", ""))
                        .containsPattern("\\b" + limit + "\\b")
                        .containsPattern("\\b" + value + "\\b")
                        .doesNotContain("Exception"));
    }

    /// Runs a command that must fail, and returns what it printed.
    private static Callable<String> cli(String command, String... arguments) {
        return () -> {
            List<String> all = new ArrayList<>(List.of(command.split(" ")));
            all.addAll(List.of(arguments));
            Product.Result result = cluster.run(all.toArray(String[]::new));
            assertThat(result.exit()).as(result.out()).isNotZero();
            return result.out() + result.err();
        };
    }

    private static String request(String api, String body) throws Exception {
        Options options = Options.builder()
                .server("nats://127.0.0.1:" + cluster.clientPort(1))
                .userInfo("root", "memphis")
                .connectionTimeout(Duration.ofSeconds(30))
                .build();
        try (Connection connection = Nats.connect(options)) {
            return new String(
                    connection
                            .request("$JS.API." + api, body.getBytes(UTF_8), Duration.ofSeconds(60))
                            .getData(),
                    UTF_8);
        }
    }

    private static String x(int length) {
        return "x".repeat(length);
    }

    private static String list(int count, String separator, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(separator));
    }
}
