package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.DatabaseStartup;
import dev.stationmaster.metadata.PasswordHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The startup sequence: database, nodes and gateway in parallel, then a login and a health check at each node.
final class ClusterStartup {
    private static final Duration LOGIN_PATIENCE = Duration.ofMinutes(1);

    private final ClusterOptions options;
    private final SupervisorLoop loop;
    private final SupervisorState state;
    private final ProcessControl processControl;

    ClusterStartup(ClusterOptions options, SupervisorLoop loop, SupervisorState state, ProcessControl processControl) {
        this.options = options;
        this.loop = loop;
        this.state = state;
        this.processControl = processControl;
    }

    /// @return why nodes did not start, while a quorum did
    List<String> run(ManagedCluster made, Consumer<String> notice) {
        if (!options.data().hasRun()) {
            JsonFile.writeText(options.data().firstStartMarker(), "");
        }
        DatabaseStartup databaseStartup = new DatabaseStartup(options.data().run());
        databaseStartup.begin();
        Map<Integer, CompletableFuture<JsonNode>> starts = new LinkedHashMap<>();
        for (int number = 1; number <= made.plan().identity().stableNodes(); number++) {
            starts.put(
                    number,
                    processControl.launch(Objects.requireNonNull(made.nodes().get(number))));
        }
        CompletableFuture<Optional<String>> database = processControl
                .startUnlessStopping(() -> made.database()
                        .start(
                                made.plan().secrets().rootPassword(),
                                made.plan().protocolSettings().localLogin()))
                .thenApply(hash -> {
                    // The URL of an external database is not saved yet.
                    if (made.plan().secrets().externalDatabase().isEmpty()) {
                        endFirstStart();
                    }
                    return RootPassword.storeWaiting(made.plan()).or(() -> hash);
                })
                .whenComplete((_, _) -> databaseStartup.end());
        CompletableFuture<JsonNode> gateway = processControl.launch(made.gateway());
        made.scaler().maybeResume();
        NodeStarts nodes = new NodeStarts(starts);
        // On few cores the gateway would delay the first message, so it gets spare CPU time until the nodes serve.
        Optional<ProcessHandle> lowered = loop.call(made.gateway()::child)
                .exceptionally(_ -> Optional.empty())
                .join()
                .map(Child::handle)
                .filter(SessionPriority::tryLower);
        try {
            awaitQuorum(nodes, starts.values(), database);
            awaitLogin(made.plan(), knowsRootPassword(made.plan(), database.join()), nodes);
        } finally {
            lowered.ifPresent(SessionPriority::restore);
        }
        boolean isInSync = HealthProbe.awaitInSync(state.status(made).nodes(), state::isStopping);
        boolean isGatewayStarting = !gateway.isDone();
        processControl.await(gateway, List.of());
        if (!isInSync && isGatewayStarting) {
            // On a slow machine the nodes have shared the processor with the gateway until now.
            HealthProbe.awaitInSync(state.status(made).nodes(), state::isStopping);
        }
        gateway.join().path("warnings").forEach(warning -> notice.accept(warning.asString()));
        return nodes.problems();
    }

    private void awaitQuorum(
            NodeStarts nodes, Collection<CompletableFuture<JsonNode>> starts, CompletableFuture<?> database) {
        // Without the database or a quorum the start has failed; waiting for the rest would only delay it.
        CompletableFuture<Void> failure = new CompletableFuture<>();
        nodes.settled().whenComplete((none, cause) -> fail(failure, cause));
        database.whenComplete((none, cause) -> fail(failure, cause));
        List<CompletableFuture<?>> parts = new ArrayList<>(starts);
        parts.add(database);
        try {
            processControl.await(
                    CompletableFuture.anyOf(failure, CompletableFuture.allOf(nodes.settled(), database)), parts);
        } catch (ClusterException late) {
            if (!late.code().equals("SM-START-TIMEOUT") || !database.isDone() || !nodes.hasQuorum()) {
                throw late;
            }
            nodes.giveUp("is still starting after " + ProcessControl.START_PATIENCE.toSeconds() + " s");
        }
    }

    private static void fail(CompletableFuture<Void> failure, @Nullable Throwable cause) {
        if (cause != null) {
            failure.completeExceptionally(cause);
        }
    }

    /// Root may have changed the password elsewhere; then nobody here knows it. One that was given must be
    /// right.
    private boolean knowsRootPassword(ClusterPlan plan, Optional<String> storedHash) {
        boolean matches = storedHash
                .map(hash -> PasswordHash.matches(plan.secrets().rootPassword(), hash))
                .orElse(true);
        if (!matches && options.password().isPresent()) {
            throw ClusterException.failed(
                    "SM-PASSWORD",
                    "--password does not match the root password in " + plan.data()
                            + "; omit it, or change the password with `stationmaster user passwd root`");
        }
        plan.secrets().save(plan.data());
        JsonFile.write(plan.data().credentialsFile(), plan.credentials(matches));
        endFirstStart();
        return matches;
    }

    private void endFirstStart() {
        options.data().firstStartMarker().toFile().delete();
    }

    /// Nodes learn of root from the metadata a moment after both are ready.
    private void awaitLogin(ClusterPlan plan, boolean asRoot, NodeStarts nodes) {
        Secrets secrets = plan.secrets();
        String user = asRoot ? "root" : secrets.internalUser();
        String password = asRoot ? secrets.rootPassword() : secrets.internalPassword();
        long deadline = System.nanoTime() + LOGIN_PATIENCE.toNanos();
        for (int node : nodes.ready()) {
            BrokerProbe probe = BrokerProbe.ofNode(plan, node);
            for (String why = probe.login(user, password); !why.isEmpty(); why = probe.login(user, password)) {
                if (state.isStopping()) {
                    throw ClusterException.failed("SM-STOPPED", "stopped during startup");
                }
                if (System.nanoTime() > deadline) {
                    nodes.onFailed(
                            node,
                            ClusterException.failed(
                                    "SM-LOGIN",
                                    "failed to log in to node " + node + " as " + user + " within "
                                            + LOGIN_PATIENCE.toSeconds() + " s: " + why));
                    break;
                }
                Supervisor.pause();
            }
        }
        if (!nodes.hasQuorum()) {
            throw nodes.noQuorum();
        }
    }
}
