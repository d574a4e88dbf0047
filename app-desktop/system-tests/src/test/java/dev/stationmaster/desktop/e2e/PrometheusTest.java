package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.PrometheusServer.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.feature.connect.MonitoringFile;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/// A real Prometheus scrapes a three-node cluster with the configuration and alert rules that the console
/// offers. Only the intervals and the rules' `for` durations are shortened.
@LongRunOnly
@NeedsPosix
@StartsProcesses
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class PrometheusTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// Names that `promtool` objects to: those of the Memphis.dev exporter, and two of Micrometer's that were released.
    private static final String FIXED_NAMES =
            "(memphis_(varz|connz|subsz|routez|server|stream|consumer)_\\w+|system_cpu_count|process_cpu_time_ns_total) .*";

    private Path data;
    private NodeVolumes volumes;
    private ProcessCluster cluster;
    private PrometheusServer prometheus;

    @BeforeAll
    @Timeout(600)
    void start() throws IOException {
        PrometheusServer.assumeInstalled();
        data = Product.newData("prometheus");
        volumes = new NodeVolumes(data);
        cluster = ProcessCluster.start(data, "--nodes", "3");
        run("station", "create", "orders", "--replicas", "3");
        Path directory = Files.createDirectories(data.resolveSibling("prometheus"));
        Files.writeString(
                directory.resolve(MonitoringFile.ALERT_RULES.fileName()),
                MonitoringFile.ALERT_RULES.read().replaceAll("for: \\d+[sm]", "for: 6s"));
        assertThat(scrapeConfiguration())
                .as("the interval that Grafana assumes")
                .contains("scrape_interval: 15s");
        prometheus = new PrometheusServer(
                directory,
                "global:\n  evaluation_interval: 1s\n"
                        + scrapeConfiguration().replace("interval: 15s", "interval: 5s"));
        prometheus.awaitFirstScrape();
    }

    private String scrapeConfiguration() {
        ConnectView view = new ConnectView(
                "127.0.0.1",
                0,
                List.of(),
                0,
                cluster.rest(),
                0,
                ProcessCluster.port(cluster.exporter()),
                "root",
                1,
                null);
        return Snippets.of(view, "").stream()
                .filter(snippet -> snippet.name().equals("Prometheus"))
                .findFirst()
                .orElseThrow()
                .code();
    }

    @BeforeEach
    void startHealthy() {
        cluster.restoreHealth();
        awaitNoAlerts();
    }

    @AfterAll
    void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        if (volumes != null) {
            volumes.close();
            Product.deleteExceptLogs(data);
        }
    }

    @Test
    void promtoolAcceptsThePageExceptForFixedNames() throws IOException {
        run("produce", "orders", "hello");
        run("consume", "orders", "--group", "billing", "--count", "1", "--wait=60");
        await().untilAsserted(() ->
                assertThat(prometheus.values("memphis_cg_acked_total")).isNotEmpty());
        Path page = Files.writeString(data.resolveSibling("metrics.txt"), RestClient.get(cluster.exporter()));
        Product.Result result =
                Product.run(TIMEOUT, List.of("sh", "-c", "promtool check metrics <\"$0\"", page.toString()));
        assertThat((result.out() + result.err()).lines())
                .filteredOn(line -> !line.isBlank() && !line.matches(FIXED_NAMES))
                .isEmpty();
    }

    @Test
    void promtoolAcceptsTheRulesAndPassesTheirTests() {
        Path rules =
                Product.root().resolve("app-desktop/console/src/main/resources/monitoring/stationmaster-alerts.yml");
        Path tests = Product.root().resolve("app-desktop/system-tests/src/test/resources/monitoring/alerts-test.yml");
        PrometheusServer.promtool("check", "rules", "--lint-fatal", rules.toString());
        PrometheusServer.promtool("test", "rules", tests.toString());
    }

    @Test
    void killingOneTwoAndAllNodesFiresDifferentAlerts() {
        cluster.killNode(3);
        awaitAlerts("StationmasterNodeDown", "StationmasterQuorumAtRisk");
        cluster.killNode(2);
        // The last node is degraded, which is a problem without an alert of its own.
        awaitAlerts("StationmasterNodeDown", "StationmasterQuorumLost", "StationmasterProblem");
        assertThat(RestClient.get(cluster.exporter())).contains("memphis_varz_connections{server_id=\"memphis-0\"}");
        cluster.killNode(1);
        awaitAlerts("StationmasterAllNodesDown");
        cluster.restoreHealth();
        awaitNoAlerts();
    }

    @Test
    void killingTheGatewayFiresItsAlert() {
        killUntilFiring(
                "StationmasterGatewayDown",
                () -> Optional.of(cluster.run("status").json().at("/gateway/pid"))
                        .filter(JsonNode::isNumber)
                        .map(JsonNode::asLong));
        awaitNoAlerts();
    }

    @Test
    void killingTheDatabaseFiresItsAlert() {
        killUntilFiring("StationmasterDatabaseDown", cluster::postmaster);
        awaitNoAlerts();
    }

    @Test
    void fillingADiskFiresItsAlerts() throws IOException {
        assumeTrue(volumes.problem().isEmpty(), "a disk to fill needs root: " + volumes.problem());
        volumes.fill(cluster.nodeDirectory(2));
        try {
            await().untilAsserted(() -> assertThat(prometheus.firingAlerts())
                    .contains("StationmasterDiskNearlyFull", "StationmasterNodeRejectsWrites"));
        } finally {
            volumes.free(cluster.nodeDirectory(2));
        }
        awaitNoAlerts();
    }

    /// The supervisor restarts the process with backoff, so each new one is killed too.
    private void killUntilFiring(String alert, Supplier<Optional<Long>> pid) {
        Set<Long> killed = new HashSet<>();
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            pid.get().filter(killed::add).flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroyForcibly);

            assertThat(prometheus.firingAlerts()).containsExactly(alert);
        });
    }

    private void awaitAlerts(String... alerts) {
        await().untilAsserted(() -> assertThat(prometheus.firingAlerts()).containsExactlyInAnyOrder(alerts));
    }

    /// A failed scrape clears alerts too, so the cluster must also be seen as healthy.
    private void awaitNoAlerts() {
        await().untilAsserted(() -> {
            assertThat(prometheus.values("memphis_node_up + on (node) (memphis_node_disk_capacity_bytes * 0)"))
                    .containsExactly(1.0, 1.0, 1.0);
            assertThat(prometheus.values("memphis_metadata_up")).containsExactly(1.0);
            assertThat(prometheus.firingAlerts()).isEmpty();
        });
    }

    private void run(String... arguments) {
        Product.Result result = cluster.run(arguments);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
    }
}
