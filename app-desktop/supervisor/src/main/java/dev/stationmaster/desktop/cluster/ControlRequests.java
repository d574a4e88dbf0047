package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.scaling.ScaleClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;

/// Handles control socket requests, each on its connection's thread. Restarts, drills and scaling exclude each other.
final class ControlRequests {
    private final ClusterOptions options;
    private final SupervisorLoop loop;
    private final SupervisorState state;
    private final ProcessControl processControl;
    private final Runnable stopCluster;
    private final AtomicBoolean restarting = new AtomicBoolean();
    private final DrillRequests drills = new DrillRequests(restarting);

    ControlRequests(
            ClusterOptions options,
            SupervisorLoop loop,
            SupervisorState state,
            ProcessControl processControl,
            Runnable stopCluster) {
        this.options = options;
        this.loop = loop;
        this.state = state;
        this.processControl = processControl;
        this.stopCluster = stopCluster;
    }

    /// Creates a scaler that takes part in the mutual exclusion of restarts and drills.
    Scaler newScaler(SupervisedNodes nodes, Scaler.NodeControl control, ScaleClient client) {
        return new Scaler(nodes, control, client, restarting);
    }

    void onClusterStopping() {
        drills.onClusterStopping();
    }

    Object handle(ManagedCluster made, JsonNode request) {
        String op = request.path("op").asString("");
        return switch (op) {
            case "status" -> state.status(made);
            case "restart" -> restart(made);
            case "scale" -> Map.of("ok", true, "plan", scale(made, request));
            case "node-kill" -> {
                processControl.kill(node(made, request));
                yield Map.of("ok", true);
            }
            case "node-stop" -> {
                processControl.stop(node(made, request));
                yield Map.of("ok", true);
            }
            case "node-start" -> {
                startOrRejoin(made, number(made, request));
                HealthProbe.awaitInSync(state.status(made).nodes(), state::isStopping);
                yield Map.of("ok", true);
            }
            case "node-replace" -> replace(made, request);
            case "node-replace-plan" ->
                Map.of("ok", true, "message", made.replacement().describe(number(made, request)));
            case "drill" -> drills.handle(request, () -> drillTarget(made));
            case "root-password" -> {
                String password = request.path("password").asString("");
                Secrets.requirePassword(options, password);
                RootPassword.set(made.plan(), password);
                yield Map.of("ok", true);
            }
            case "stop" -> {
                Thread.ofPlatform().name("stop").start(stopCluster);
                yield Map.of("ok", true);
            }
            default ->
                throw ClusterException.failed(
                        "SM-USAGE",
                        "unknown operation '" + op
                                + "' (expected: status, restart, scale, node-kill, node-stop, node-start, node-replace, node-replace-plan, drill, root-password or stop)");
        };
    }

    private ScalePlan scale(ManagedCluster made, JsonNode request) {
        String phase = loop.callAndWait(state::phase);
        if (!phase.equals("running")) {
            throw ClusterException.failed(Scaler.CODE, "cannot scale while the cluster is " + phase);
        }
        drills.requireIdle();
        return made.scaler().scale(Json.mapper().convertValue(request.withObject("change"), ScaleChange.class));
    }

    private SupervisorStatus restart(ManagedCluster made) {
        made.scaler().requireIdle();
        if (!restarting.compareAndSet(false, true)) {
            throw ClusterException.failed("SM-RESTART", "a restart or a drill is already in progress");
        }
        try {
            RollingRestart.requireWhole(state.status(made));
            new RollingRestart(made.plan(), made.releases(), processControl::stop, processControl::start)
                    .run(made.nodes(), made.gateway());
            return state.status(made);
        } finally {
            restarting.set(false);
        }
    }

    private NodeFault.Cluster drillTarget(ManagedCluster made) {
        Map<Integer, Child> children = loop.callAndWait(() -> {
            Map<Integer, Child> ready = new LinkedHashMap<>();
            made.nodes()
                    .forEach((number, node) -> node.child()
                            .filter(_ -> state.hasStarted() && node.state() == Supervised.State.HEALTHY)
                            .ifPresent(child -> ready.put(number, child)));
            return ready;
        });
        NodeProcesses nodes = new NodeProcesses(made.members(), loop, processControl);
        return new NodeFault.Cluster(made.plan(), nodes, made.replacement(), children, nodes::kill);
    }

    private static Supervised node(ManagedCluster made, JsonNode request) {
        return Objects.requireNonNull(made.nodes().get(number(made, request)));
    }

    private static int number(ManagedCluster made, JsonNode request) {
        int number = request.path("node").asInt(0);
        if (!made.nodes().containsKey(number)) {
            throw ClusterException.failed(
                    "SM-NODE-UNKNOWN",
                    "node " + number + " not found (expected: 1.."
                            + made.nodes().size() + ")");
        }
        return number;
    }

    private void startOrRejoin(ManagedCluster made, int number) {
        Supervised node = Objects.requireNonNull(made.nodes().get(number));
        try {
            processControl.start(node);
        } catch (ClusterException failure) {
            if (!failure.code().equals(NodeReplacement.DAMAGED_LOG)) {
                throw failure;
            }
            made.replacement().maybeRejoin(number);
            processControl.start(node);
        }
    }

    private Map<String, Object> replace(ManagedCluster made, JsonNode request) {
        // Scaling waits for all nodes, so a lost disk must be replaceable during it.
        if (restarting.get() && made.scaler().progress().isEmpty()) {
            throw ClusterException.failed(
                    "SM-RESTART", "a rolling restart or a drill is in progress; replace the node when it has finished");
        }
        made.replacement().replace(number(made, request));
        HealthProbe.awaitInSync(state.status(made).nodes(), state::isStopping);
        return Map.of("ok", true);
    }
}
