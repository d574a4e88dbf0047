package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// The servers under test and the folder of their stores. Confined to the main thread.
final class Lab implements AutoCloseable {
    private static final String[] WITH_GRPC = {"--protocols", "mqtt,amqp,grpc"};

    private final Options options;
    private final Path folder;
    private final Map<ServerKind, Server> running = new EnumMap<>(ServerKind.class);
    /// All that were ever started; also read by the hook that ends them with this process.
    private final List<Server> started = new CopyOnWriteArrayList<>();

    /// Set by that hook, after which the main thread starts no server for its next workload.
    private volatile boolean isExiting;

    private Client client = Client.JNATS;
    private boolean sharesUp;
    private int stores;
    private int round;

    Lab(Options options) throws IOException {
        this.options = options;
        this.folder = Files.createTempDirectory(Files.createDirectories(options.store()), "compare-");
        Runtime.getRuntime().addShutdownHook(new Thread(this::endAll, "end servers"));
    }

    Options options() {
        return options;
    }

    Path folder() {
        return folder;
    }

    /// Called before each round.
    void onRound(int number) {
        round = number;
    }

    boolean isLastRound() {
        return round == options.rounds();
    }

    /// Messages of a round: what the caller said, else the work's own number.
    int messages(int own) {
        return options.messages() > 0 ? options.messages() : Math.max(20, (int) (own * options.scale()));
    }

    /// For a workload that publishes at full speed. A server that fsyncs each message gets a twentieth of the messages,
    /// and fewer with a delay: 1 ms is about five undelayed fsyncs.
    int messages(int own, ServerKind kind) {
        return messages(kind == ServerKind.REFERENCE_FSYNC ? own / 20 / (1 + 5 * options.fsyncDelayMillis()) : own);
    }

    /// For a workload that waits for an fsync after each message.
    int sequentialMessages(int own) {
        return messages(own / (1 + options.fsyncDelayMillis()));
    }

    boolean isFirstWarmRound() {
        return round == 1;
    }

    /// Waits as long, less where the caller only tries.
    void settle(double seconds) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep((long) (scaled(seconds) * 1000));
    }

    /// The length of a wait under `--scale`.
    double scaled(double seconds) {
        return seconds * Math.min(1, options.scale());
    }

    void use(Client chosen) {
        client = chosen;
    }

    /// Returns once the current client has connected.
    Driver connect(Server server) throws Exception {
        return switch (client) {
            case JNATS -> new JavaDriver(server.kind(), JavaDriver.connect(server));
            case NATS_GO ->
                new GoDriver(ClientProcess.start(
                        options.home().resolve("target/goload").toString(), server.url()));
            case RAW -> new RawDriver(server.connect());
        };
    }

    /// The server that most workloads share.
    Server shared(ServerKind kind) throws Exception {
        return shared(kind, 1);
    }

    /// The shared server or cluster. Stationmaster is a cluster of `up`, unless the caller chose the bare broker.
    Server shared(ServerKind kind, int nodes) throws Exception {
        return shared(kind, nodes, !options.isBare());
    }

    /// The same for a workload that needs `up`.
    Server sharedUp(ServerKind kind, int nodes) throws Exception {
        return shared(kind, nodes, true);
    }

    /// Shared servers of another size or type are stopped first.
    private Server shared(ServerKind kind, int nodes, boolean isUp) throws Exception {
        if (isUp != sharesUp || running.values().stream().anyMatch(server -> server.nodeCount() != nodes)) {
            stopShared();
        }
        sharesUp = isUp;
        Server server = running.get(kind);
        if (server == null) {
            server = launch(kind, newStore(kind), nodes, isUp, nodes == 1 ? WITH_GRPC : new String[0]);
            running.put(kind, server);
            Ready.await(server, "ready");
        }
        return server;
    }

    /// A nats-server or bare broker with an empty store; the shared ones end first, so that only it uses the machine.
    Server fresh(ServerKind kind) throws Exception {
        return start(kind, newStore(kind));
    }

    Server start(ServerKind kind, Path store) throws Exception {
        stopShared();
        return launch(kind, store, 1, false);
    }

    /// Starts `up` or nats-server on the store that the last call with this name left. The shared servers end first.
    Server restartUp(ServerKind kind, String name, int nodes) throws Exception {
        stopShared();
        return startUp(kind, folder.resolve(kind.title() + "-" + name), nodes);
    }

    /// Starts `up` or nats-server beside the running servers. Any thread may call this.
    Server startUp(ServerKind kind, Path store, int nodes) throws IOException {
        return launch(kind, store, nodes, true);
    }

    private Server launch(ServerKind kind, Path store, int nodes, boolean isUp, String... upOptions)
            throws IOException {
        if (isExiting) {
            throw new IOException("The benchmark was stopped");
        }
        Path program = options.program(kind);
        Server server = isUp && ServerKind.isStationmaster(program)
                ? Server.startUp(kind, program, store, nodes, upOptions)
                : Server.start(kind, program, store, nodes);
        started.add(server);
        return server;
    }

    /// Whatever ended this process: no server outlives it, and no store.
    private void endAll() {
        isExiting = true;
        try {
            for (Server server : started) {
                server.kill();
            }
            // A cluster of `up` that is still starting is not in the list.
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
            delete(folder);
        } catch (IOException | InterruptedException e) {
            System.err.println("left behind in " + folder + ": " + e);
        }
    }

    Path newStore(ServerKind kind) {
        return folder.resolve(kind.title() + "-" + ++stores);
    }

    void stopShared() throws InterruptedException {
        for (ServerKind kind : ServerKind.values()) {
            stopShared(kind);
        }
    }

    void stopShared(ServerKind kind) throws InterruptedException {
        Server server = running.remove(kind);
        if (server != null) {
            server.close();
        }
    }

    void delete(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        try (var paths = Files.walk(path)) {
            for (Path each : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    @Override
    public void close() throws Exception {
        stopShared();
    }
}
