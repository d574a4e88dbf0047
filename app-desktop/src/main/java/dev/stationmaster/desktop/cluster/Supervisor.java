package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.OlderDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Starts a cluster, keeps it running and stops it.
///
/// Start: lock, identity, what a dead supervisor left, ports; then PostgreSQL with its migrations and the nodes at
/// the same time (a node needs no database to be ready), then the gateway, then a login as root at each node. A
/// quorum of the nodes is enough. Stop is the reverse.
///
/// State is confined to the [SupervisorLoop]; `start`, `stop` and `awaitStopped` are for other
/// threads.
public final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    /// How long a start goes on while none of its processes gets ready: a busy machine needs minutes for five nodes.
    private static final Duration START_PATIENCE = Duration.ofMinutes(2);
    private static final Duration LOGIN_PATIENCE = Duration.ofMinutes(1);
    private static final Duration LOG_CHECK_PERIOD = Duration.ofMinutes(1);
    private static final Duration TLS_CHECK_PERIOD = Duration.ofSeconds(2);
    private static final Duration REJOIN_CHECK_PERIOD = Duration.ofSeconds(2);
    private static final long FIRST_START_BYTES_MIN = 160L << 20;

    private final ClusterOptions options;
    private final Programs programs;
    private final Installation installation;
    private final AtomicBoolean restarting = new AtomicBoolean();
    private final DrillRequests drills = new DrillRequests(restarting);
    private final SupervisorLoop loop = new SupervisorLoop();
    private final long startedNanos = System.nanoTime();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ReentrantLock stopLock = new ReentrantLock();
    private final Processes processes;

    /// Set once by `start`, read by other threads after it.
    private volatile @Nullable Cluster cluster;

    private volatile @Nullable DataLock lock;
    private volatile @Nullable ControlSocket socket;
    private volatile boolean stopping;
    /// Written on the loop; read there.
    private boolean running;

    /// What was made for this start.
    private record Cluster(
            SupervisedNodes members,
            Database database,
            Supervised gateway,
            Releases releases,
            NodeReplacement replacement,
            Scaler scaler) {
        ClusterPlan plan() {
            return members.plan();
        }

        Map<Integer, Supervised> nodes() {
            return members.processes();
        }
    }

    public Supervisor(ClusterOptions options, Programs programs) {
        this(options, programs, Installation.ofThisProcess());
    }

    Supervisor(ClusterOptions options, Programs programs, Installation installation) {
        this.installation = installation;
        this.options = options;
        this.programs = programs;
        this.processes = new Processes(options.data());
    }

    /// Starts everything; blocks until it is ready.
    ///
    /// @param notice told what the user should know, such as processes of a dead supervisor that were ended
    /// @throws ClusterException saying why not; what was started is stopped before it is thrown
    public StartedCluster start(java.util.function.Consumer<String> notice) {
        try {
            Cluster made = prepare(notice);
            cluster = made;
            Instant begun = Instant.now();
            List<String> problems = startProcesses(made, notice);
            HealthProbe.awaitInSync(status(made).nodes(), () -> stopping);
            List<String> warnings = OlderDatabase.reports(made.plan().database(), begun);
            loop.execute(() -> running = true);
            loop.repeat(
                    LOG_CHECK_PERIOD, () -> BoundedLog.cutIfFull(options.data().log(Database.NAME)));
            made.plan().tls().ifPresent(tls -> loop.repeat(TLS_CHECK_PERIOD, () -> tls.refresh(Instant.now())));
            loop.repeat(REJOIN_CHECK_PERIOD, () -> rejoinDamagedNodes(made));
            return started(made, problems, warnings);
        } catch (RuntimeException cause) {
            stop();
            throw cause;
        }
    }

    /// Blocks until the cluster was stopped, by whomever.
    public void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    /// Stops everything in reverse order, gracefully first; returns when all have ended. Repeating it waits for
    /// the first.
    public void stop() {
        stopping = true;
        stopLock.lock();
        try {
            if (stopped.getCount() == 0) {
                return;
            }
            Cluster made = cluster;
            if (made != null) {
                drills.onClusterStopping();
                made.scaler().close();
                stopAll(List.of(made.gateway()), StopTimeouts.GATEWAY_KILL);
                stopAll(made.nodes().values(), StopTimeouts.NODE_KILL);
                made.database().stop(StopTimeouts.DATABASE);
                made.releases().close();
            }
            ControlSocket control = socket;
            if (control != null) {
                options.data().supervisorFile().toFile().delete();
                control.close();
            }
            DataLock held = lock;
            if (held != null) {
                loop.call(() -> {
                            processes.close();
                            return true;
                        })
                        .join();
                held.close();
            }
            loop.close();
            stopped.countDown();
        } finally {
            stopLock.unlock();
        }
    }

    private Cluster prepare(java.util.function.Consumer<String> notice) {
        DataDirectory data = options.data();
        PortCheck check = new PortCheck(options.host());
        if (!options.isLocal()
                && JsonFile.read(data.secretsFile(), Secrets.class).isEmpty()) {
            Secrets.requirePassword(options, options.password().orElse(ClusterOptions.DEFAULT_PASSWORD));
        }
        if (data.isNew()) {
            options.password().ifPresent(RootPassword::check);
        }
        data.create();
        lock = DataLock.take(data);
        requireSpace(data);
        ProtocolSettings protocols = ProtocolSettings.update(options);
        ClusterIdentity identity = ClusterIdentity.loadOrForm(options);
        Secrets secrets = Secrets.loadOrMake(options);
        List<String> left = LeftOvers.end(data, programs);
        if (!left.isEmpty()) {
            notice.accept("stopped processes left behind by a previous supervisor: " + String.join(", ", left));
        }
        if (secrets.externalDatabase().isEmpty() && data.hasRun()) {
            OfflineDatabase.requireFiles(data);
        }
        NodeDisks disks = new NodeDisks(data, identity, secrets);
        markFormed(disks);
        PortAssignment assignment = assignPorts(identity.nodes(), protocols, check);
        ClusterPorts ports = assignment.ports();
        Database database = secrets.externalDatabase()
                .map(url -> Database.external(ExternalDatabase.parse(url), loop, processes))
                .orElseGet(() -> Database.bundled(data, bundled(secrets, ports.of(PortKey.POSTGRES)), loop, processes));
        ClusterPlan plan = new ClusterPlan(
                data,
                identity,
                secrets,
                ports,
                options.host(),
                options.allowedOrigins(),
                ProxySettings.update(options),
                database.connection(),
                ClusterTls.prepare(options, identity.name()),
                protocols.report(options, assignment));
        ControlSocket control = ControlSocket.open(data, this::handle);
        socket = control;
        writeSupervisorFile(control.path());
        Releases releases = new Releases(installation, data.keptReleases(), plan.nodes());
        SupervisedNodes nodes = new SupervisedNodes(options, programs, plan, disks, releases, this::supervised);
        NodeProcesses nodeProcesses = new NodeProcesses(nodes);
        return new Cluster(
                nodes,
                database,
                supervisedGateway(nodes, releases, control.path()),
                releases,
                new NodeReplacement(nodes::plan, disks, nodeProcesses),
                new Scaler(nodes, nodeProcesses, ScaleClient.of(plan), restarting));
    }

    /// One unwritable node directory must not keep the others from starting.
    private static void markFormed(NodeDisks disks) {
        try {
            disks.change(ClusterStorage::markFormed);
        } catch (ClusterException failure) {
            LOG.warn("{}", failure.text());
        }
    }

    private PortAssignment assignPorts(int nodes, ProtocolSettings protocols, PortCheck check) {
        PortAssignment assignment = PortAssignment.of(options, nodes, protocols.wanted(), check);
        check.require(assignment.ports(), nodes);
        if (options.portsAuto()) {
            JsonFile.write(
                    options.data().portsFile(),
                    new PortChoice.Kept(assignment.ports().byName()));
        }
        return assignment;
    }

    private EmbeddedDatabase.Config bundled(Secrets secrets, int port) {
        DataDirectory data = options.data();
        return new EmbeddedDatabase.Config(
                data.postgres(),
                programs.postgresPrograms().orElse(data.postgresPrograms()),
                port,
                secrets.postgresPassword(),
                data.log(Database.NAME));
    }

    private static void requireSpace(DataDirectory data) {
        long free = data.root().toFile().getUsableSpace();
        boolean first = !data.clusterFile().toFile().exists();
        boolean isKnown = data.root().toFile().getTotalSpace() > 0;
        if (first && isKnown && free < FIRST_START_BYTES_MIN) {
            throw ClusterException.failed(
                    "SM-DISK-FULL",
                    "not enough disk space in " + data + ": " + (free >> 20)
                            + " MiB free, but the first start requires " + (FIRST_START_BYTES_MIN >> 20) + " MiB");
        }
    }

    private Supervised supervisedGateway(SupervisedNodes nodes, Releases releases, Path control) {
        DataDirectory data = options.data();
        Supplier<List<String>> command = () -> {
            List<String> words = JavaCommand.gateway(releases.classPath(Supervised.GATEWAY), programs.gatewayMain());
            words.addAll(
                    List.of("--config", nodes.plan().writeGatewayConfig(control).toString()));
            return words;
        };
        return supervised(new Supervised.Program(
                Supervised.GATEWAY,
                command,
                new BoundedLog(data.log(Supervised.GATEWAY)),
                RestartPolicy.ofService(() -> DiskReserve.isTouched(data.root())),
                () -> false));
    }

    private Supervised supervised(Supervised.Program program) {
        return new Supervised(program, loop, processes, () -> !stopping);
    }

    /// @return why nodes did not start, while a quorum did
    private List<String> startProcesses(Cluster made, java.util.function.Consumer<String> notice) {
        CompletableFuture<Boolean> database = loop.call(
                        () -> made.database().start(made.plan().secrets().rootPassword()))
                .thenCompose(started -> started);
        Map<Integer, CompletableFuture<JsonNode>> starts = new LinkedHashMap<>();
        for (int number = 1; number <= made.plan().identity().stableNodes(); number++) {
            starts.put(number, startOnLoop(Objects.requireNonNull(made.nodes().get(number))));
        }
        made.scaler().maybeResume();
        NodeStarts nodes = new NodeStarts(starts);
        // Without the database or a quorum the start has failed; waiting for the rest would only delay it.
        CompletableFuture<Void> failure = new CompletableFuture<>();
        nodes.settled().whenComplete((none, cause) -> fail(failure, cause));
        database.whenComplete((none, cause) -> fail(failure, cause));
        List<CompletableFuture<?>> parts = new ArrayList<>(starts.values());
        parts.add(database);
        try {
            await(CompletableFuture.anyOf(failure, CompletableFuture.allOf(nodes.settled(), database)), parts);
        } catch (ClusterException late) {
            if (!late.code().equals("SM-START-TIMEOUT") || !database.isDone() || !nodes.hasQuorum()) {
                throw late;
            }
            nodes.giveUp("is still starting after " + START_PATIENCE.toSeconds() + " s");
        }
        boolean known = knowsRootPassword(
                made.plan(), RootPassword.storeWaiting(made.plan()).orElse(database.join()));
        CompletableFuture<JsonNode> gateway = startOnLoop(made.gateway());
        await(gateway, List.of());
        gateway.join().path("warnings").forEach(warning -> notice.accept(warning.asString()));
        awaitLogin(made.plan(), known, nodes);
        return nodes.problems();
    }

    /// Not after a stop has begun: what it has looked at stays down.
    private CompletableFuture<JsonNode> startOnLoop(Supervised process) {
        return loop.call(() -> {
                    if (stopping) {
                        throw ClusterException.failed("SM-STOPPED", "stopped during startup");
                    }
                    return process.start();
                })
                .thenCompose(ready -> ready);
    }

    private static void fail(CompletableFuture<Void> failure, @Nullable Throwable cause) {
        if (cause != null) {
            failure.completeExceptionally(cause);
        }
    }

    /// Root may have changed the password elsewhere; then nobody here knows it. One that was given must be
    /// right.
    private boolean knowsRootPassword(ClusterPlan plan, boolean matches) {
        if (!matches && options.password().isPresent()) {
            throw ClusterException.failed(
                    "SM-PASSWORD",
                    "--password does not match the root password in " + plan.data()
                            + "; omit it, or change the password with `stationmaster user passwd root`");
        }
        plan.secrets().save(plan.data());
        JsonFile.write(plan.data().credentialsFile(), plan.credentials(matches));
        return matches;
    }

    /// Nodes learn of root from the metadata a moment after both are ready.
    private void awaitLogin(ClusterPlan plan, boolean asRoot, NodeStarts nodes) {
        Secrets secrets = plan.secrets();
        String user = asRoot ? "root" : secrets.internalUser();
        String password = asRoot ? secrets.rootPassword() : secrets.internalPassword();
        Optional<SSLContext> tls = plan.tls().map(files -> files.ofOwnClients().clientContext());
        long deadline = System.nanoTime() + LOGIN_PATIENCE.toNanos();
        for (int node : nodes.ready()) {
            BrokerProbe probe =
                    new BrokerProbe(plan.reachableHost(), plan.ports().of(PortKey.CLIENT, node), tls);
            for (String why = probe.login(user, password); !why.isEmpty(); why = probe.login(user, password)) {
                if (stopping) {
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
                pause();
            }
        }
        if (!nodes.hasQuorum()) {
            throw nodes.noQuorum();
        }
    }

    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(50);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ClusterException.failed("SM-STOPPED", "interrupted during startup");
        }
    }

    /// @param parts of the future: while one after the other is done, it is worth waiting
    private void await(CompletableFuture<?> future, List<CompletableFuture<?>> parts) {
        try {
            for (long before = 0; !isDoneSoon(future); ) {
                long done = parts.stream().filter(CompletableFuture::isDone).count();
                if (done == before) {
                    throw ClusterException.failed(
                            "SM-START-TIMEOUT",
                            "cluster startup timed out: no progress for " + START_PATIENCE.toSeconds() + " s (logs: "
                                    + options.data().logs() + ")");
                }
                before = done;
            }
        } catch (ExecutionException failed) {
            throw unwrapped(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ClusterException.failed("SM-STOPPED", "interrupted during startup");
        }
    }

    private static boolean isDoneSoon(CompletableFuture<?> future) throws ExecutionException, InterruptedException {
        try {
            future.get(START_PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        }
    }

    static RuntimeException unwrapped(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }

    private void stopAll(java.util.Collection<Supervised> all, Duration patience) {
        List<Child> children = all.stream()
                .flatMap(process -> onLoop(() -> {
                            List<Child> child = process.child().stream().toList();
                            process.stop();
                            return child;
                        })
                        .stream())
                .toList();
        long deadline = System.nanoTime() + patience.toNanos();
        for (Child child : children) {
            if (!child.awaitExit(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
                LOG.warn("{} did not stop within {} s; killing it", child.name(), patience.toSeconds());
                child.kill();
                child.awaitExit(Duration.ofSeconds(5));
            }
        }
    }

    private <T> T onLoop(java.util.concurrent.Callable<T> work) {
        try {
            return loop.call(work).get(10, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw unwrapped(failed);
        } catch (TimeoutException | InterruptedException late) {
            throw new IllegalStateException("the supervisor's event loop is not responding", late);
        }
    }

    /// One request of the control socket; on that connection's thread.
    private Object handle(JsonNode request) {
        String op = request.path("op").asString("");
        Cluster made = cluster;
        if (made == null) {
            throw ClusterException.failed("SM-STARTING", "the cluster is still starting; retry in a moment");
        }
        return switch (op) {
            case "status" -> status(made);
            case "restart" -> restart(made);
            case "scale" -> Map.of("ok", true, "plan", scale(made, request));
            case "node-kill" -> endNode(node(made, request), true);
            case "node-stop" -> endNode(node(made, request), false);
            case "node-start" -> {
                Map<String, Object> reply = startOrRejoin(made, number(made, request));
                HealthProbe.awaitInSync(status(made).nodes(), () -> stopping);
                yield reply;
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
                Thread.ofPlatform().name("stop").start(this::stop);
                yield Map.of("ok", true);
            }
            default ->
                throw ClusterException.failed(
                        "SM-USAGE",
                        "unknown operation '" + op
                                + "' (expected: status, restart, scale, node-kill, node-stop, node-start, node-replace, node-replace-plan, drill, root-password or stop)");
        };
    }

    private SupervisorStatus status(Cluster made) {
        return onLoop(() -> {
            // The progress first: once it is absent, the nodes are final.
            ScaleProgress scaling = made.scaler().progress().orElse(null);
            SupervisedNodes.Current now = made.members().current();
            return StatusReport.of(
                    now.plan(),
                    made.database(),
                    now.processes(),
                    made.gateway(),
                    made.releases(),
                    scaling,
                    state(),
                    uptimeMillis());
        });
    }

    private ScalePlan scale(Cluster made, JsonNode request) {
        String state = onLoop(this::state);
        if (!state.equals("running")) {
            throw ClusterException.failed(Scaler.CODE, "cannot scale while the cluster is " + state);
        }
        drills.requireIdle();
        return made.scaler().scale(Json.mapper().convertValue(request.withObject("change"), ScaleChange.class));
    }

    private SupervisorStatus restart(Cluster made) {
        made.scaler().requireIdle();
        if (!restarting.compareAndSet(false, true)) {
            throw ClusterException.failed("SM-RESTART", "a restart or a drill is already in progress");
        }
        try {
            RollingRestart.requireWhole(status(made));
            new RollingRestart(made.plan(), made.releases(), process -> endNode(process, false), this::startNode)
                    .run(made.nodes(), made.gateway());
            return status(made);
        } finally {
            restarting.set(false);
        }
    }

    private NodeFault.Cluster drillTarget(Cluster made) {
        Map<Integer, Child> children = onLoop(() -> {
            Map<Integer, Child> ready = new LinkedHashMap<>();
            made.nodes()
                    .forEach((number, node) -> node.child()
                            .filter(_ -> running && node.state() == Supervised.State.HEALTHY)
                            .ifPresent(child -> ready.put(number, child)));
            return ready;
        });
        NodeProcesses nodes = new NodeProcesses(made.members());
        return new NodeFault.Cluster(
                made.plan(), nodes, made.replacement(), children, node -> endNode(nodes.process(node), true));
    }

    private static Supervised node(Cluster made, JsonNode request) {
        return Objects.requireNonNull(made.nodes().get(number(made, request)));
    }

    private static int number(Cluster made, JsonNode request) {
        int number = request.path("node").asInt(0);
        if (!made.nodes().containsKey(number)) {
            throw ClusterException.failed(
                    "SM-NODE-UNKNOWN",
                    "node " + number + " not found (expected: 1.."
                            + made.nodes().size() + ")");
        }
        return number;
    }

    private Map<String, Object> endNode(Supervised node, boolean hard) {
        List<Child> child = onLoop(() -> {
            List<Child> current = node.child().stream().toList();
            if (hard) {
                node.kill();
            } else {
                node.stop();
            }
            return current;
        });
        for (Child ending : child) {
            if (!ending.awaitExit(StopTimeouts.NODE_KILL)) {
                ending.kill();
                ending.awaitExit(StopTimeouts.NODE_KILL);
            }
            // Who is answered asks for the state next, maybe before the end is noticed.
            if (!ending.isAlive()) {
                int code = ending.exit().join();
                onLoop(() -> {
                    node.onExit(ending, code);
                    return code;
                });
            }
        }
        return Map.of("ok", true);
    }

    private Map<String, Object> startNode(Supervised node) {
        await(startOnLoop(node), List.of());
        return Map.of("ok", true);
    }

    private Map<String, Object> startOrRejoin(Cluster made, int number) {
        Supervised node = Objects.requireNonNull(made.nodes().get(number));
        try {
            return startNode(node);
        } catch (ClusterException failure) {
            if (!failure.code().equals(NodeReplacement.DAMAGED_LOG)) {
                throw failure;
            }
            made.replacement().maybeRejoin(number);
            return startNode(node);
        }
    }

    private Map<String, Object> replace(Cluster made, JsonNode request) {
        // Scaling waits for all nodes, so a lost disk must be replaceable during it.
        if (restarting.get() && made.scaler().progress().isEmpty()) {
            throw ClusterException.failed(
                    "SM-RESTART", "a rolling restart or a drill is in progress; replace the node when it has finished");
        }
        made.replacement().replace(number(made, request));
        HealthProbe.awaitInSync(status(made).nodes(), () -> stopping);
        return Map.of("ok", true);
    }

    /// On the loop.
    private void rejoinDamagedNodes(Cluster made) {
        if (!stopping
                && made.nodes().values().stream()
                        .anyMatch(node -> node.failureCode().equals(NodeReplacement.DAMAGED_LOG))) {
            Thread.ofVirtual().name("rejoin").start(made.replacement()::rejoinDamagedNodes);
        }
    }

    /// The nodes for threads other than the loop.
    private final class NodeProcesses implements NodeReplacement.Nodes, Scaler.NodeControl {
        private final SupervisedNodes nodes;

        NodeProcesses(SupervisedNodes nodes) {
            this.nodes = nodes;
        }

        @Override
        public Set<Integer> ready() {
            return onLoop(() -> nodes.processes().entrySet().stream()
                    .filter(node -> node.getValue().state() == Supervised.State.HEALTHY)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet()));
        }

        @Override
        public String failureCode(int node) {
            return onLoop(process(node)::failureCode);
        }

        @Override
        public void stop(int node) {
            endNode(process(node), false);
        }

        @Override
        public void start(int node) {
            startNode(process(node));
        }

        @Override
        public void launch(int node) {
            var _ = startOnLoop(process(node));
        }

        private Supervised process(int node) {
            return Objects.requireNonNull(nodes.processes().get(node));
        }
    }

    private String state() {
        return stopping ? "stopping" : running ? "running" : "starting";
    }

    private long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }

    private void writeSupervisorFile(Path control) {
        JsonFile.write(
                options.data().supervisorFile(),
                new SupervisorFile(
                        ProcessHandle.current().pid(),
                        control.toString(),
                        options.data().toString()));
    }

    private StartedCluster started(Cluster made, List<String> problems, List<String> warnings) {
        ClusterPlan plan = made.plan();
        SupervisorStatus status = status(made);
        List<StartedCluster.Node> nodes = status.nodes().stream()
                .map(node -> new StartedCluster.Node(
                        node.id(),
                        node.pid() == null ? 0 : node.pid(),
                        node.client(),
                        node.websocket(),
                        node.monitor(),
                        node.cluster(),
                        node.link(),
                        node.protocols()))
                .toList();
        Long gatewayPid = status.gateway().pid();
        return new StartedCluster(
                "ready",
                nodes,
                status.rest(),
                status.api(),
                status.exporter(),
                StatusReport.postgresAddress(plan),
                gatewayPid == null ? 0 : gatewayPid,
                ProcessHandle.current().pid(),
                options.data().toString(),
                startupMillis(),
                problems,
                status.protocols(),
                warnings);
    }

    /// From the start of this JVM; the process may be older, since the script that builds becomes the program.
    private static long startupMillis() {
        return System.currentTimeMillis()
                - java.lang.management.ManagementFactory.getRuntimeMXBean().getStartTime();
    }
}
