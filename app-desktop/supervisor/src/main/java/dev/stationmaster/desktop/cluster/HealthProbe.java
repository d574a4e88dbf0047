package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.contract.SupervisorStatus.Node;
import dev.stationmaster.gateway.contract.SupervisorStatus.Service;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Asks the processes of a local cluster how they are. The supervisor knows only whether they run.
///
/// Each node is asked directly, on its monitoring port, so the result depends neither on the gateway nor on the
/// release of the supervisor, which a rolling restart does not replace. All calls block.
public final class HealthProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    private static final String HEALTHY = "healthy";
    private static final String DEGRADED = "degraded";
    private static final String DOWN = "down";
    private static final String UNKNOWN = "unknown";

    private HealthProbe() {}

    /// The status with the state that each running process reports, or `unknown` if it does not respond in time.
    public static SupervisorStatus assess(SupervisorStatus status) {
        CompletableFuture<Service> asked = async(() -> gateway(status));
        CompletableFuture<Service> pinged = database(status);
        List<Node> nodes = assess(status.nodes(), TIMEOUT);
        Service gateway = asked.join();
        Service database = pinged.join();
        return status.assessed(overall(nodes, List.of(gateway, database)), nodes, gateway, database);
    }

    /// Like [#assess(SupervisorStatus)], but probes once more if a process did not respond: on a busy machine, one
    /// timeout does not show that it hangs.
    public static SupervisorStatus assessWithRetry(SupervisorStatus status) {
        SupervisorStatus first = assess(status);
        boolean isSilent = first.gateway().state().equals(UNKNOWN)
                || first.postgres().state().equals(DOWN)
                || first.nodes().stream().anyMatch(node -> node.state().equals(UNKNOWN));
        return isSilent ? assess(status) : first;
    }

    /// Waits until the running nodes have caught up, so that a `status` right after a start is conclusive. Gives up
    /// after a few seconds, and does not wait for what takes longer, such as a snapshot, or for a leader while
    /// there is no quorum.
    ///
    /// @return false if it stopped waiting before that
    static boolean awaitInSync(List<Node> nodes, BooleanSupplier cancelled) {
        long deadline = System.nanoTime() + SYNC_TIMEOUT.toNanos();
        boolean quorum = Quorum.of(
                        nodes, Node::id, node -> NodeStatus.of(node.state()).vote())
                .isInSync();
        boolean complete = nodes.stream().allMatch(HealthProbe::isRunning);
        while (quorum && !cancelled.getAsBoolean() && System.nanoTime() - deadline < 0) {
            if (assess(nodes, TIMEOUT).stream().noneMatch(node -> isCatchingUp(node.health(), complete))) {
                return true;
            }
            Supervisor.pause();
        }
        return false;
    }

    /// @param awaitsLeaders false if some groups may be unable to elect a leader
    static boolean isCatchingUp(@Nullable NodeHealth health, boolean awaitsLeaders) {
        return health != null
                && (health.has(NodeHealth.Replica.BEHIND)
                        || (awaitsLeaders
                                && (health.has(NodeHealth.Replica.NO_LEADER)
                                        || health.has(NodeHealth.Replica.RECOVERING))));
    }

    static List<Node> assess(List<Node> nodes, Duration timeout) {
        List<CompletableFuture<Node>> asked =
                nodes.stream().map(node -> async(() -> assess(node, timeout))).toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    private static Node assess(Node node, Duration timeout) {
        if (!isRunning(node)) {
            return node;
        }
        try {
            JsonNode response = report(node.monitor(), timeout);
            NodeHealth health = healthIn(response);
            if (response.path("status").asString("").equals("ok")) {
                String warning = health == null ? "" : health.reason().orElse("");
                return node.assessed(warning.isEmpty() ? HEALTHY : DEGRADED, warning, health);
            }
            return response.has("error")
                    ? node.assessed(DEGRADED, response.path("error").asString(""), health)
                    : node.assessed(
                            UNKNOWN, "its monitoring port " + node.monitor() + " returned no health report", null);
        } catch (IOException | JacksonException cause) {
            String reason =
                    "its process is running, but its monitoring port " + node.monitor() + " is not responding: ";
            return node.assessed(UNKNOWN, reason + cause.getMessage(), null);
        }
    }

    static JsonNode report(String monitor, Duration timeout) throws IOException {
        return Json.mapper().readTree(get("http://" + monitor + "/healthz?report=true", timeout));
    }

    /// Null from a node of an earlier release, which sends only the verdict.
    static @Nullable NodeHealth healthIn(JsonNode report) {
        return report.has("health") ? Json.mapper().treeToValue(report.get("health"), NodeHealth.class) : null;
    }

    /// A supervisor of an earlier release calls a running node with a full disk degraded.
    private static boolean isRunning(Node node) {
        return NodeStatus.of(node.state()).isServing();
    }

    /// With TLS only the process is checked.
    private static Service gateway(SupervisorStatus status) {
        Service gateway = status.gateway();
        if (gateway.state().equals(HEALTHY) && status.exporter().startsWith("http:")) {
            try {
                get(URI.create(status.exporter()).resolve("/").toString(), TIMEOUT);
            } catch (IOException _) {
                return new Service(UNKNOWN, gateway.pid(), gateway.port());
            }
        }
        return gateway;
    }

    /// `down` if it does not respond, as the gateway reports it.
    private static CompletableFuture<Service> database(SupervisorStatus status) {
        Service database = status.postgres();
        if (!database.state().equals(HEALTHY)) {
            return CompletableFuture.completedFuture(database);
        }
        return async(() -> database.port() == 0
                        ? DatabasePing.externalState(new DataDirectory(Path.of(status.data())))
                        : DatabasePing.bundledResponds(database.port(), TIMEOUT) ? HEALTHY : DOWN)
                .completeOnTimeout(DOWN, LOGIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(state -> new Service(state, database.pid(), database.port()));
    }

    /// The assessed status of a cluster whose database cannot be written, which a ping does not show.
    public static SupervisorStatus withDegradedDatabase(SupervisorStatus status) {
        Service pinged = status.postgres();
        Service database = pinged.state().equals(HEALTHY) ? new Service(DEGRADED, pinged.pid(), pinged.port()) : pinged;
        return status.assessed(
                overall(status.nodes(), List.of(status.gateway(), database)),
                status.nodes(),
                status.gateway(),
                database);
    }

    static String overall(List<Node> nodes, List<Service> services) {
        if (nodes.stream().noneMatch(HealthProbe::isRunning)) {
            return nodes.stream().anyMatch(node -> node.pid() != null) ? UNKNOWN : DOWN;
        }
        boolean healthy = nodes.stream().allMatch(node -> node.state().equals(HEALTHY))
                && services.stream().allMatch(service -> service.state().equals(HEALTHY));
        return healthy ? HEALTHY : DEGRADED;
    }

    /// The body of the response, whatever its status.
    static byte[] get(String url, Duration timeout) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        try (InputStream body =
                connection.getResponseCode() < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return body == null ? new byte[0] : body.readNBytes(RESPONSE_BYTES_MAX);
        } finally {
            connection.disconnect();
        }
    }

    /// I/O on a virtual thread starts the JDK's poller threads, for which a command's JVM waits 300 ms at its exit.
    private static <T> CompletableFuture<T> async(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread.ofPlatform().daemon().name("health-probe")::start);
    }
}
