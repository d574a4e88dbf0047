package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.NetworkHosts.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

/// Three hosts, set up and operated by the commands of `docs/deployment.md`.
@LongRunOnly
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class DeploymentTest extends ManualHosts {
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aClusterSetUpFromTheManualSurvivesTheLossOfAHost() throws Exception {
        assumeTrue(NetworkHosts.isSupported(), "network namespaces need root and iproute2");
        root = Product.newData("deployment");
        try (NetworkHosts network = new NetworkHosts(root)) {
            hosts = network;
            hosts.create(3);
            startDatabase();
            follow("hosts init");
            follow("copy_files() {");
            follow("gateway run");
            services.keySet().forEach(this::awaitReady);
            awaitHealthy();
            assertThat(follow("station create")).contains("host3.example:6666");

            bothGatewaysServe();
            onlyNodesOfThisClusterAreAccepted();
            aPartitionedLeaderAcknowledgesNothing();
            certificatesAreRenewedWithoutARestart();
            aLostDiskIsReplaced();
            clientsFailOver();

            services.values().removeIf(service -> !service.isAlive());
            assertThat(services).hasSize(4);
            for (String service : services.keySet()) {
                assertThat(stop(services.get(service))).as(service).isZero();
            }
        }
        Product.delete(root);
    }

    @Test
    void upWithAHostKeepsTheInterNodePortsOnLoopback() throws Exception {
        assumeTrue(NetworkHosts.isSupported(), "network namespaces need root and iproute2");
        root = Product.newData("up-host");
        try (NetworkHosts network = new NetworkHosts(root)) {
            hosts = network;
            hosts.create(3);
            startDatabase();
            String up = "stationmaster up --nodes 3 --host 10.77.0.11 --data data --password 'correct horse' --json"
                    + " --postgres 'jdbc:postgresql://db.example/stationmaster?user=stationmaster&password=secret'";
            services.put("up", hosts.start(host(1), up, logFile("up")));
            awaitReady("up");

            String api = " --api http://10.77.0.11:9000 --password 'correct horse'";
            hosts.run(ADMIN, "stationmaster station create orders --replicas 3" + api);
            hosts.run(ADMIN, "stationmaster produce orders hello" + api);
            List<String> listeners = hosts.run(host(1), "ss -Hltn | awk '{ print $4 }'")
                    .out()
                    .lines()
                    .toList();

            assertThat(listeners)
                    .filteredOn(address -> address.matches(".*:[67]2[234]2"))
                    .hasSize(6)
                    .allMatch(address -> address.contains("127.0.0.1"));
        }
        Product.delete(root);
    }

    private void bothGatewaysServe() {
        JsonNode responses = client(ADMIN, "gateways host1.example host2.example");
        assertThat(responses.get("produce").asInt()).isEqualTo(200);
        assertThat(responses.get("stop").asString()).contains("SM-SUPERVISOR-NONE");
        assertThat(responses.get("metrics").asString()).contains("memphis-0", "memphis-1", "memphis-2");
        assertThat(List.of(log("gateway-1"), log("gateway-2")))
                .anyMatch(log -> log.contains("Another gateway is the primary"));
    }

    private void onlyNodesOfThisClusterAreAccepted() {
        hosts.run(
                ADMIN,
                "stationmaster hosts init --dir foreign --nodes host1.example,host2.example,host3.example"
                        + " --password 'other horse' --postgres jdbc:postgresql://db.example/other");
        for (int port : List.of(6222, 7222)) {
            Map.of(
                            "cluster/node-2/host.pem",
                            true,
                            "",
                            false,
                            "foreign/node-2/host.pem",
                            false,
                            "cluster/gateway-2/host.pem",
                            false)
                    .forEach(
                            (pem, isAccepted) -> assertThat(client(ADMIN, "handshake host1.example " + port + " " + pem)
                                            .get("accepted")
                                            .asBoolean())
                                    .as("'%s' on port %d", pem, port)
                                    .isEqualTo(isAccepted));
        }
    }

    private void aPartitionedLeaderAcknowledgesNothing() {
        int leader = leader();
        String host = host(leader);
        JsonNode cutOff = client(host, "partition " + host + " " + hosts.cable(host, false));
        assertThat(cutOff.get("acknowledged").asInt()).isZero();
        assertThat(client(ADMIN, "publish " + host(leader % 3 + 1) + " majority")
                        .get("seq")
                        .asInt())
                .isPositive();
        hosts.run(ADMIN, hosts.cable(host, true));
        awaitHealthy();
    }

    private void certificatesAreRenewedWithoutARestart() throws IOException {
        BigInteger before = serial("cluster/node-1/host.pem");
        follow("hosts renew");
        for (int port : List.of(6222, 7222)) {
            assertThat(presentedSerial(port))
                    .as("port %d", port)
                    .isEqualTo(serial("cluster/node-1/host.pem"))
                    .isNotEqualTo(before);
        }
        assertThat(presentedSerial(9000)).isEqualTo(serial("cluster/gateway-1/host.pem"));
    }

    private void aLostDiskIsReplaced() throws Exception {
        assertThat(stop(services.get("node-3"))).isZero();
        Product.deleteTree(hosts.home(host(3)).resolve("node-3/data"));
        Process empty = hosts.start(host(3), "stationmaster node run --config node-3/node.json", logFile("empty"));
        assertThat(empty.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(empty.exitValue()).as(log("empty")).isEqualTo(5);

        follow("hosts replace");
        awaitReady("node-3");
        awaitHealthy();
    }

    /// The new node 3 is needed for the quorum, unless it leads.
    private void clientsFailOver() {
        int leader = leader();
        long pid = services.get("node-" + leader).pid();
        JsonNode result = client(ADMIN, "failover " + host(leader) + " kill -KILL " + pid);
        assertThat(result.get("stored").asInt()).isEqualTo(80);
        assertThat(result.get("server").asString()).isNotEqualTo("memphis-" + (leader - 1));
    }

    private int leader() {
        return client(ADMIN, "leader host1.example").get("node").asInt();
    }

    private BigInteger serial(String file) {
        return PemFiles.certificates(hosts.home(ADMIN).resolve(file))[0].getSerialNumber();
    }

    private BigInteger presentedSerial(int port) {
        return new BigInteger(
                client(ADMIN, "serial host1.example " + port + " cluster/node-2/host.pem")
                        .get("serial")
                        .asString(),
                16);
    }
}
