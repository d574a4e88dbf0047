package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.NetworkHosts.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.manual.ManualPage;
import dev.stationmaster.desktop.preview.PreviewBackups;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

/// The Helm chart on a real control plane, with its pods as processes, by the commands of `docs/kubernetes.md`.
@LongRunOnly
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class KubernetesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String UPGRADE =
            "helm upgrade stationmaster installers/helm/stationmaster --reset-then-reuse-values ";
    private static final String NODES = "stationmaster" + ProcessKubelet.DOMAIN;
    private static final String GATEWAYS = "stationmaster-gateway" + ProcessKubelet.DOMAIN;
    private static final String SINGLE = "A:1 B:1 C:1 D:1 E:1 F:1";

    private Path root;
    private ControlPlane api;
    private NetworkHosts hosts;
    private ProcessKubelet kubelet;
    private String password;

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void aLaptopsBackupMovesToKubernetesAndSurvivesItsOperations() throws Exception {
        assumeTrue(NetworkHosts.isSupported(), "network namespaces need root and iproute2");
        assumeTrue(ControlPlane.isInstalled(), "needs .ci/install-tools kubernetes");
        root = Product.newData("kubernetes");
        api = new ControlPlane(Files.createDirectories(root.resolve("control-plane")));
        hosts = new NetworkHosts(root);
        kubelet = new ProcessKubelet(api, hosts, root);
        try (var _ = api;
                var _ = hosts;
                var _ = kubelet) {
            api.start();
            hosts.create(0);
            kubelet.start();

            startInTheWorstOrder();
            restoreTheBackup();
            client("fill " + NODES + " KEPT:3");
            HostClients.Load load = HostClients.Load.start(hosts, command("load " + NODES), root.resolve("load.log"));
            updateOneNodeAtATime();
            load.awaitProgress();
            findAPodAtItsNewAddress();
            load.awaitProgress();
            refillAnEmptyVolume();
            load.awaitProgress();
            load.finish();
            loseNothingWhenTheReplicaCountIsLowered();
            growAndShrink();
            recoverALostQuorum();

            assertThat(kubelet.everyPod())
                    .filteredOn(pod -> pod.wasKilledByProbe)
                    .extracting(pod -> pod.name)
                    .isEmpty();
        }
        Product.delete(root);
    }

    /// Each pod starts before those that it needs: the gateway, the last node, the database, and then the others.
    private void startInTheWorstOrder() throws IOException {
        step("cold start");
        assertThat(api.attempt("kubectl run unrestricted --image none").err()).contains("violates PodSecurity");
        List<String> install = manual("helm install");
        kubelet.mayStart = name -> name.contains("gateway") || name.equals("stationmaster-2");
        api.run(
                install.getFirst()
                        + " --set gateway.replicas=1 --set node.resources.limits.memory=1536Mi --set node.resources.requests.memory=1Gi");
        await().until(() -> List.of("stationmaster-gateway", "stationmaster-2").stream()
                .allMatch(name -> kubelet.pod(name)
                        .filter(pod -> pod.starts.get() > 0 && !pod.process.isAlive())
                        .isPresent()));

        assertThat(contentOf(pod("stationmaster-2").log(1).toFile())).contains("stationmaster-postgres");

        kubelet.mayStart = name -> !name.matches("stationmaster-[01]");
        await().until(() -> log("stationmaster-2").contains("\"event\":\"ready\""));
        assertThat(pod("stationmaster-2").isReady).as("ready without a quorum").isFalse();

        kubelet.mayStart = _ -> true;
        api.run(install.getLast());
        assertThat(pod("stationmaster-0").process.info().arguments().orElseThrow())
                .contains("-Xmx768m");
        assertThat(exec("sh", "-c", "id -u; touch /x").toString()).contains("10001", "Read-only file system");
        List<String> access = manual("port-forward");
        password = api.run(
                "cd '%s'\n%s\n%s\nprintf %%s \"$password\"".formatted(hosts.home(ADMIN), access.get(0), access.get(1)));
        forwardPort(access.getLast());
        awaitHealthy();
        assertThat(pod("stationmaster-gateway").process.info().arguments().orElseThrow())
                .contains("-Xmx384m");
    }

    private void forwardPort(String line) throws IOException {
        assertThat(line).contains("service/stationmaster-gateway 19000:9000");
        hosts.start(ADMIN, """
                exec node -e "const net = require('net');
                net.createServer((local) => stream.pipeline(local, net.connect(9000, '%s'), local, () => {})).listen(19000, '127.0.0.1')"
                """.formatted(GATEWAYS), root.resolve("port-forward.log"));
    }

    private void restoreTheBackup() throws IOException {
        step("restore");
        Files.copy(PreviewBackups.FIXTURE, hosts.home(ADMIN).resolve("laptop.smbackup"));

        assertThat(follow("stationmaster restore"))
                .contains("backup-failed: 2 partitions from 1 to 3 replicas", "The cluster has 3 nodes.");
    }

    private void updateOneNodeAtATime() throws IOException {
        step("rolling update");
        JsonNode secrets = api.get("secrets/stationmaster-secrets").get("data");
        JsonNode certificate = api.get("secrets/stationmaster-tls").at("/data/node-1.pem");
        List<ProcessPod> before = nodePods();
        assertThat(api.attempt(UPGRADE + "--set 'tls.trustedCas={1,2}' --set tls.ca=2")
                        .err())
                .contains("do not trust yet");

        api.run(UPGRADE + "--set 'tls.trustedCas={1,2}'");
        await().pollInterval(Duration.ofMillis(200)).until(() -> {
            List<ProcessPod> ready =
                    nodePods().stream().filter(pod -> pod.isReady).toList();
            assertThat(ready).hasSizeGreaterThan(1);
            return ready.size() == 3 && ready.stream().noneMatch(before::contains);
        });

        assertThat(api.get("secrets/stationmaster-secrets").get("data")).isEqualTo(secrets);
        assertThat(api.get("secrets/stationmaster-tls").at("/data/node-1.pem")).isEqualTo(certificate);
        assertThat(api.attempt(UPGRADE + "--set 'tls.trustedCas={2}' --set tls.ca=2")
                        .err())
                .contains("still have certificates of ca-1");
        awaitHealthy();
    }

    /// The process is killed and its address disappears, so its peers see no connection close.
    private void findAPodAtItsNewAddress() {
        step("new address");
        ProcessPod old = pod("stationmaster-1");
        old.cutPower();
        api.run("kubectl delete pod stationmaster-1");

        awaitNodes(3);
        assertThat(pod("stationmaster-1").address).isNotEqualTo(old.address);
        assertThat(nodePods()).allMatch(pod -> pod.starts.get() == 1);
    }

    private void refillAnEmptyVolume() {
        step("empty volume");
        api.run("kubectl delete pvc data-stationmaster-0; kubectl delete pod stationmaster-0");

        awaitNodes(3);
        assertThat(log("stationmaster-0")).contains("lacks the data of node 1");
    }

    private void loseNothingWhenTheReplicaCountIsLowered() {
        step("lowered replica count");
        client("fill " + NODES + " " + SINGLE);

        api.run("kubectl scale statefulset stationmaster --replicas 1");
        await().until(() -> nodePods().size() == 1);
        assertThat(pod("stationmaster-0").isReady).isTrue();
        api.run(manual("--force-conflicts").getFirst());

        awaitNodes(3);
        client("verify " + NODES + " KEPT " + SINGLE);
    }

    private void growAndShrink() {
        step("grow");
        List<ProcessPod> before = nodePods();
        List<String> grow = manual("nodes=5");
        api.run(grow.getFirst());
        await().until(() -> log("stationmaster-3").contains("\"ready\"")
                && log("stationmaster-4").contains("\"ready\""));
        assertThat(admin(grow.getLast())).contains("The cluster has 5 nodes.");
        awaitNodes(5);
        client("fill " + NODES + " FIVE:5");

        step("shrink");
        List<String> shrink = manual("--shrink");
        assertThat(admin(shrink.getFirst())).contains("The cluster has 3 nodes.");
        api.run(shrink.getLast());
        awaitNodes(3);
        assertThat(nodePods()).containsExactlyInAnyOrderElementsOf(before);
        client("verify " + NODES + " KEPT FIVE " + SINGLE);
    }

    private void recoverALostQuorum() throws IOException {
        step("recovery");
        List<String> recovery = manual("recovery=1");
        api.run(recovery.get(0) + "\nkubectl delete pvc data-stationmaster-0 data-stationmaster-1\n" + recovery.get(1));
        await().until(() -> List.of(0, 1, 2).stream()
                .allMatch(pod -> log("stationmaster-" + pod).contains("Waiting until recovery 1")));

        String line = recovery.get(2).replace("kubectl exec stationmaster-0 -- ", "");
        assertThat(exec(line.split(" ")).out())
                .contains("Raft group meta: 1 of 3 replicas intact; continues from node 3");
        assertThat(exec((line + " --yes").split(" ")).exit()).isZero();

        awaitNodes(3);
        client("verify " + NODES + " KEPT FIVE");
    }

    private void awaitNodes(int count) {
        await().until(() -> nodePods().size() == count && nodePods().stream().allMatch(pod -> pod.isReady));
        awaitHealthy();
    }

    private void awaitHealthy() {
        client("healthy " + GATEWAYS);
    }

    private List<ProcessPod> nodePods() {
        return kubelet.pods().stream()
                .filter(pod -> pod.name.matches("stationmaster-\\d"))
                .toList();
    }

    private ProcessPod pod(String name) {
        return kubelet.pod(name).orElseThrow();
    }

    private String log(String name) {
        return kubelet.pod(name)
                .filter(pod -> pod.starts.get() > 0)
                .map(pod -> contentOf(pod.log(pod.starts.get()).toFile()))
                .orElse("");
    }

    private Product.Result exec(String... arguments) throws IOException {
        return Product.run(TIMEOUT, pod("stationmaster-0").enter(List.of(arguments)));
    }

    private String follow(String text) {
        return admin(String.join("\n", manual(text)));
    }

    private String admin(String script) {
        return hosts.run(ADMIN, "password=" + password + "\n" + script).out();
    }

    private static List<String> manual(String text) {
        return ManualPage.codeBlock("kubernetes.md", text).lines().toList();
    }

    private void client(String arguments) {
        hosts.run(ADMIN, command(arguments));
    }

    private String command(String arguments) {
        return HostClients.command(hosts.home(ADMIN), password, arguments);
    }

    private static void step(String name) {
        System.out.println(Instant.now() + " " + name);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInSameThread().pollInterval(Duration.ofMillis(500));
    }
}
