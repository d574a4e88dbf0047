package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.NetworkHosts.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.cluster.HostCertificates;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// A cluster without a supervisor grows, shrinks, replaces its CA and recovers a lost quorum, by the manual's commands.
@LongRunOnly
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class HostOperationsTest extends ManualHosts {
    private static final String SINGLE = "A:1 B:1 C:1 D:1 E:1 F:1 G:1 H:1";
    private static final String REPLICATED = "FIVE:5 R1:3 R2:3 R3:3 R4:3 R5:3";

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void nothingIsLost() throws Exception {
        assumeTrue(NetworkHosts.isSupported(), "network namespaces need root and iproute2");
        root = Product.newData("host-operations");
        try (NetworkHosts network = new NetworkHosts(root)) {
            hosts = network;
            hosts.create(5);
            startDatabase();
            follow("hosts init");
            follow("copy_files() {");
            follow("gateway run");
            services.keySet().forEach(this::awaitReady);
            awaitHealthy();
            HostClients.Load load = HostClients.Load.start(hosts, clientCommand("load host1.example"), logFile("load"));

            grow();
            load.awaitProgress();
            shrink();
            load.awaitProgress();
            reportAnExpiry();
            rotate();
            load.awaitProgress();
            load.finish();
            client(ADMIN, "verify host1.example " + SINGLE + " " + REPLICATED);

            recover();
        }
        Product.delete(root);
    }

    private void grow() throws IOException {
        assertThat(hosts.attempt(ADMIN, block("scale --nodes 5")).err()).contains("node 4 is not waiting to join");
        follow("hosts add");
        List.of("node-4", "node-5").forEach(this::awaitReady);

        assertThat(follow("scale --nodes 5")).contains("The cluster has 5 nodes.");

        awaitHealthy();
        assertThat(client(ADMIN, "fill host5.example " + SINGLE + " " + REPLICATED)
                        .toString())
                .contains("memphis-3", "memphis-4");
        assertThat(metrics()).contains("memphis_up{monitor=\"host5.example:8222\"} 1");
    }

    private void shrink() throws Exception {
        assertThat(follow("--shrink")).contains("The cluster has 3 nodes.");

        for (String node : List.of("node-4", "node-5")) {
            assertThat(stop(services.remove(node))).isZero();
        }
        awaitHealthy();
        assertThat(metrics()).doesNotContain("host5.example");
    }

    private void reportAnExpiry() throws IOException {
        new HostCertificates(hosts.home(ADMIN).resolve("cluster"))
                .renew(Instant.now().minus(Duration.ofDays(790)));
        follow("copy_files() {");

        String status = block("station create").lines().findFirst().orElseThrow();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(hosts.run(ADMIN, status).out())
                        .contains(
                                "is degraded: its certificate expires at",
                                "This gateway is degraded: its certificate"));
        assertThat(metrics())
                .contains(
                        "memphis_node_certificate_expiry_timestamp_seconds{node=\"3\"}",
                        "memphis_gateway_certificate_expiry_timestamp_seconds ");
    }

    private void rotate() throws Exception {
        hosts.run(ADMIN, "cp cluster/node-2/host.pem stolen.pem");
        follow("rotate-ca trust");
        assertThat(accepts(7222, "stolen.pem")).isTrue();
        follow("rotate-ca issue");
        follow("rotate-secrets");

        for (int port : List.of(6222, 7222)) {
            assertThat(accepts(port, "stolen.pem")).as("port %d", port).isFalse();
            assertThat(accepts(port, "cluster/node-2/host.pem"))
                    .as("port %d", port)
                    .isTrue();
        }
        restart("node-1");
        restart("gateway-1");
        restart("gateway-2");
        awaitHealthy();
        for (String node : List.of("node-2", "node-3")) {
            restart(node);
            awaitHealthy();
        }
    }

    private void recover() throws Exception {
        for (int node = 1; node <= 3; node++) {
            assertThat(stop(services.get("node-" + node))).isZero();
        }
        hosts.run(host(2), "mv node-2/data lost");
        hosts.run(host(3), "mv node-3/data lost");

        follow("hosts recover");
        List<String> nodes = List.of("node-1", "node-2", "node-3");
        for (String node : nodes) {
            start(node);
        }
        await().atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(node -> log(node).contains("Waiting until recovery 1")));
        List<String> commands = block("recover --config").lines().toList();
        Product.Result preview = hosts.attempt(ADMIN, commands.getFirst());
        assertThat(preview.out())
                .contains(
                        "Raft group meta: 1 of 3 replicas intact; continues from node 1", "Node 2: its single-replica");
        assertThat(preview.err()).contains("No changes were made");
        hosts.run(ADMIN, commands.getLast());

        nodes.forEach(this::awaitReady);
        awaitHealthy();
        client(ADMIN, "verify host3.example " + REPLICATED);
        client(ADMIN, "fill host2.example AFTER:3");

        assertThat(stop(services.get("node-3"))).isZero();
        hosts.run(host(3), "mv node-3/data recovered && mv lost node-3/data");
        assertThat(start("node-3").waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(log("node-3")).contains("SM-DISK-IDENTITY");
    }

    private void restart(String service) throws Exception {
        assertThat(stop(services.get(service))).isZero();
        start(service);
        awaitReady(service);
    }

    private Process start(String service) throws IOException {
        String line = block("gateway run")
                .lines()
                .filter(each -> each.contains(service + "/"))
                .findFirst()
                .orElseThrow();
        Process process = hosts.start(line.replaceFirst(".*# on ", ""), line, logFile(service));
        services.put(service, process);
        return process;
    }

    private boolean accepts(int port, String certificate) {
        return client(ADMIN, "handshake host1.example " + port + " " + certificate)
                .get("accepted")
                .asBoolean();
    }

    private String metrics() {
        return client(ADMIN, "metrics host1.example").get("text").asString();
    }
}
