package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/// A Prometheus process on loopback.
public final class PrometheusServer implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Process process;
    private final String address = "127.0.0.1:" + TestPorts.next();

    /// @param directory receives the configuration, the data and the log
    PrometheusServer(Path directory, String configuration) throws IOException {
        Path file = Files.writeString(directory.resolve("prometheus.yml"), configuration);
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    public static void assumeInstalled() {
        assumeTrue(
                isInstalled("prometheus") && isInstalled("promtool"),
                "the alert rules: no prometheus and promtool on the PATH (Debian: apt-get install prometheus)");
    }

    private static boolean isInstalled(String program) {
        try {
            return Product.run(TIMEOUT, List.of(program, "--version")).exit() == 0;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /// Fails unless `promtool` succeeds.
    public static void promtool(String... arguments) {
        Product.Result result = Product.run(
                TIMEOUT,
                Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList());
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
    }

    /// Long enough for a restart and several scrapes on a busy machine.
    static ConditionFactory await() {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread();
    }

    void awaitFirstScrape() {
        await().alias("a successful scrape")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(values("up")).containsExactly(1.0));
    }

    /// The values of an instant query, without those that are NaN.
    List<Double> values(String expression) {
        return valuesAt(expression, "");
    }

    /// @param time in seconds since 1970; `""` for now
    List<Double> valuesAt(String expression, String time) {
        return query(expression, time)
                .valueStream()
                .map(series -> Double.valueOf(series.at("/value/1").asString().replace("Inf", "Infinity")))
                .filter(value -> !value.isNaN())
                .toList();
    }

    Set<String> firingAlerts() {
        return query("ALERTS{alertstate=\"firing\"}", "")
                .valueStream()
                .map(series -> series.at("/metric/alertname").asString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private JsonNode query(String expression, String time) {
        String url = "http://" + address + "/api/v1/query?time=" + time + "&query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8);
        return Product.JSON.readTree(RestClient.get(url)).at("/data/result");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
