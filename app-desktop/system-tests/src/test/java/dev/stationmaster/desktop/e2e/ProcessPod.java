package dev.stationmaster.desktop.e2e;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/// One pod of a [ProcessKubelet]: restarts its process, runs its probes and reports its status. Confined to one thread,
/// except for the fields that are not private.
final class ProcessPod {
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(10);

    final JsonNode pod;
    final String name;
    final String address;
    final AtomicInteger starts = new AtomicInteger();
    volatile boolean isDeleted;
    volatile boolean isReady;
    volatile boolean isGone;
    volatile boolean wasKilledByProbe;
    volatile Process process;

    private final ControlPlane api;
    private final NetworkHosts hosts;
    private final PodSandbox sandbox;
    private final String host;
    private final Path root;
    private final Map<String, Instant> nextProbe = new HashMap<>();
    private final Map<String, Integer> failures = new HashMap<>();

    /// @param host the name of its machine among the hosts
    ProcessPod(ControlPlane api, NetworkHosts hosts, JsonNode pod, String host, Path root) throws IOException {
        this.api = api;
        this.hosts = hosts;
        this.pod = pod;
        this.host = host;
        this.root = root;
        this.name = pod.at("/metadata/name").asString();
        this.address = hosts.connect(host);
        this.sandbox = new PodSandbox(api, pod, root.resolve(host), root.resolve("claims"));
    }

    /// Returns when the pod is deleted.
    ///
    /// @param mayStart false while the pod is held back, as by a slow image pull
    void run(BooleanSupplier mayStart) throws IOException, InterruptedException {
        report(false);
        for (Instant notBefore = Instant.now(); !isDeleted; Thread.sleep(PERIOD)) {
            if (mayStart.getAsBoolean() && Instant.now().isAfter(notBefore)) {
                runContainer();
                notBefore = Instant.now().plus(RESTART_DELAY);
            }
        }
        hosts.run(NetworkHosts.ADMIN, hosts.cable(host, false));
        isGone = true;
        api.change(
                "DELETE",
                "pods/" + name,
                "{\"gracePeriodSeconds\":0,\"preconditions\":{\"uid\":" + pod.at("/metadata/uid") + "}}");
    }

    private void runContainer() throws IOException, InterruptedException {
        sandbox.syncVolumes();
        process = hosts.start(enter(sandbox.arguments()), log(starts.get() + 1));
        starts.incrementAndGet();
        failures.clear();
        boolean hasStarted = !pod.at("/spec/containers/0").has("startupProbe");
        while (!isDeleted && !process.waitFor(PERIOD)) {
            if (isDue("volumes", 5)) {
                sandbox.syncVolumes();
            }
            Verdict life = probe(hasStarted ? "livenessProbe" : "startupProbe");
            hasStarted |= life == Verdict.PASSED;
            if (life == Verdict.FAILED) {
                wasKilledByProbe = true;
                break;
            }
            Verdict readiness = hasStarted ? probe("readinessProbe") : Verdict.UNCHANGED;
            if (readiness != Verdict.UNCHANGED && isReady != (readiness == Verdict.PASSED)) {
                report(!isReady);
            }
        }
        report(false);
        process.toHandle().destroy();
        if (!process.waitFor(
                Duration.ofSeconds(pod.at("/spec/terminationGracePeriodSeconds").asInt()))) {
            process.destroyForcibly().waitFor();
        }
    }

    private enum Verdict {
        PASSED,
        FAILED,
        UNCHANGED
    }

    private Verdict probe(String kind) {
        JsonNode probe = pod.at("/spec/containers/0").path(kind);
        if (probe.isMissingNode() || !isDue(kind, probe.get("periodSeconds").asInt())) {
            return Verdict.UNCHANGED;
        }
        JsonNode http = probe.path("httpGet");
        String check = http.isMissingNode()
                ? ": </dev/tcp/" + address + "/" + port(probe.at("/tcpSocket/port"))
                : "curl -fsk --noproxy '*' '%s://%s:%d%s'"
                        .formatted(
                                http.get("scheme").asString(),
                                address,
                                port(http.get("port")),
                                http.get("path").asString());
        List<String> command = List.of(
                "ip",
                "netns",
                "exec",
                NetworkHosts.namespace(NetworkHosts.ADMIN),
                "timeout",
                probe.get("timeoutSeconds").toString(),
                "bash",
                "-c",
                check);
        if (Product.run(Duration.ofMinutes(1), command).exit() == 0) {
            failures.remove(kind);
            return Verdict.PASSED;
        }
        return failures.merge(kind, 1, Integer::sum)
                        >= probe.get("failureThreshold").asInt()
                ? Verdict.FAILED
                : Verdict.UNCHANGED;
    }

    private boolean isDue(String kind, int periodSeconds) {
        boolean isDue = !Instant.now().isBefore(nextProbe.getOrDefault(kind, Instant.MIN));
        if (isDue) {
            nextProbe.put(kind, Instant.now().plusSeconds(periodSeconds));
        }
        return isDue;
    }

    private int port(JsonNode portName) {
        return pod.at("/spec/containers/0/ports")
                .valueStream()
                .filter(port -> port.get("name").equals(portName))
                .findFirst()
                .orElseThrow()
                .get("containerPort")
                .asInt();
    }

    private void report(boolean ready) {
        isReady = ready;
        api.change("PATCH", "pods/" + name + "/status", """
                {"status": {"phase": "Running", "podIP": "%s",
                  "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}""".formatted(
                        address, ready ? "True" : "False", Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    }

    /// Disconnects the pod's machine and kills its process.
    void cutPower() {
        hosts.run(NetworkHosts.ADMIN, hosts.cable(host, false));
        process.toHandle().destroyForcibly();
    }

    /// The command that runs the arguments in the container, as `kubectl exec` does.
    List<String> enter(List<String> arguments) throws IOException {
        return sandbox.enter(NetworkHosts.namespace(host), hosts.hostsFile(), arguments);
    }

    Path log(int start) {
        return root.resolve(host + "-" + name + "-" + start + ".log");
    }
}
