package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A running server, or a cluster of them. Clients connect to one of its nodes.
final class Server implements AutoCloseable {
    private final ServerKind kind;
    private final List<ServerNode> nodes = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private Optional<UpCluster> up = Optional.empty();
    private int connected;

    private Server(ServerKind kind) {
        this.kind = kind;
    }

    /// Starts the processes and does not wait.
    static Server start(ServerKind kind, Path program, Path store, int nodeCount) throws IOException {
        List<ServerNode.Ports> ports = freePorts(nodeCount);
        Server server = new Server(kind);
        for (int index = 0; index < nodeCount; index++) {
            server.nodes.add(ServerNode.start(kind, program, store, ports, index));
        }
        return server;
    }

    /// Starts a cluster of `up` and returns when it is ready.
    static Server startUp(ServerKind kind, Path program, Path data, int nodeCount, String... options)
            throws IOException {
        Server server = new Server(kind);
        UpCluster cluster = UpCluster.start(program, data, nodeCount, options);
        server.up = Optional.of(cluster);
        cluster.nodes().forEach(node -> server.nodes.add(ServerNode.of(cluster, node)));
        return server;
    }

    /// Empty for nats-server and the bare broker.
    Optional<UpCluster> up() {
        return up;
    }

    ServerKind kind() {
        return kind;
    }

    int nodeCount() {
        return nodes.size();
    }

    /// Later clients connect to the node of this name.
    void connectTo(String name) {
        connected = numberOf(name) - 1;
    }

    /// Counts from 1, as the `node` commands do.
    int numberOf(String name) {
        int index = nodes.stream().map(ServerNode::name).toList().indexOf(name);
        if (index < 0) {
            throw new IllegalStateException(kind.title() + " has no node named " + name);
        }
        return index + 1;
    }

    RawClient connect() throws IOException {
        return new RawClient(port(), up.isPresent() ? UpCluster.LOGIN : "");
    }

    String url() {
        return "nats://" + (up.isPresent() ? UpCluster.USER + ":" + UpCluster.PASSWORD + "@" : "") + "127.0.0.1:"
                + port();
    }

    private int port() {
        return nodes.get(connected).ports().client();
    }

    double secondsSinceStart() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /// @throws IOException with the log's text when a process has ended
    void requireAlive() throws IOException {
        for (ServerNode node : nodes) {
            if (!node.process().isAlive()) {
                throw new IOException(kind.title() + " ended: " + Files.readString(node.log()));
            }
        }
    }

    List<ProcessHandle> processes() throws IOException {
        return up.isPresent() ? up.get().processes() : nodeProcesses();
    }

    List<ProcessHandle> nodeProcesses() {
        return nodes.stream().map(ServerNode::process).toList();
    }

    /// CPU time of all processes so far.
    double cpuSeconds() throws IOException {
        return ProcessCounters.cpuSeconds(processes());
    }

    double residentKilobytes() throws IOException {
        return nodes.get(connected).residentKilobytes();
    }

    /// NaN for a cluster: only the log of a single replica counts its fsyncs.
    double flushes() throws IOException {
        return nodes.size() == 1 ? nodes.getFirst().flushes() : Double.NaN;
    }

    /// Sends SIGKILL. A cluster of `up` is stopped instead, because its supervisor would restart the nodes.
    void kill() throws InterruptedException {
        if (up.isPresent()) {
            up.get().stop();
        }
        for (ServerNode node : nodes) {
            node.process().destroyForcibly();
            node.process().onExit().join();
        }
    }

    @Override
    public void close() throws InterruptedException {
        if (up.isEmpty()) {
            nodes.forEach(node -> node.process().destroy());
            for (ServerNode node : nodes) {
                node.process()
                        .onExit()
                        .completeOnTimeout(node.process(), 15, TimeUnit.SECONDS)
                        .join();
            }
        }
        kill();
    }

    /// The sockets stay open until all ports are chosen, so that none is chosen twice.
    private static List<ServerNode.Ports> freePorts(int nodeCount) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            List<ServerNode.Ports> ports = new ArrayList<>();
            for (int node = 0; node < nodeCount; node++) {
                ports.add(new ServerNode.Ports(reserve(sockets), reserve(sockets), reserve(sockets)));
            }
            return ports;
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    private static int reserve(List<ServerSocket> sockets) throws IOException {
        sockets.add(new ServerSocket(0));
        return sockets.getLast().getLocalPort();
    }
}
