package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;

/// Applies the topology to a node's clients: advertises the nodes' addresses, accepts clients once a new node
/// has joined, and closes them when the node departs. Thread-safe.
final class ClientAdmission implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(50);

    private final NodeConfig config;
    private final NodeTopology topology;
    private final StreamPart streams;
    private final ClientPart clients;
    private final Worker joining = Worker.every("client admission", Duration.ZERO, PERIOD, this::serveOnceJoined);

    // Guarded by `this`.
    private boolean announced;
    private boolean evicted;

    ClientAdmission(NodeConfig config, NodeTopology topology, StreamPart streams, ClientPart clients) {
        this.config = config;
        this.topology = topology;
        this.streams = streams;
        this.clients = clients;
    }

    /// Blocks until a member serves clients. Returns at once on a node that joins or departs.
    void start() throws InterruptedException {
        topology.setClients(new NodeTopology.Clients(this::onTopologyChanged, clients::connections));
        Topology current = topology.current();
        if (current.from() < config.node()) {
            joining.start();
        } else if (current.servesClients(config.node())) {
            streams.awaitCluster();
            serve();
        }
    }

    /// Unlike a member, a new node has no time limit: it has no users of an earlier run to fall back on.
    private void serveOnceJoined() {
        if (topology.current().servesClients(config.node()) && streams.isReady()) {
            try {
                serve();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            joining.close();
        }
    }

    private synchronized void serve() throws InterruptedException {
        if (!evicted) {
            clients.serve();
        }
    }

    private synchronized void onTopologyChanged() {
        Topology current = topology.current();
        if (announced || streams.nodes().size() > 1) {
            announced = true;
            clients.announceMembers(streams.nodes().stream()
                    .filter(member -> current.advertises(member.node()))
                    .toList());
        }
        if (!evicted && current.departs(config.node()) && !current.servesClients(config.node())) {
            evicted = true;
            clients.evict();
        }
    }

    @Override
    public void close() {
        joining.close();
    }
}
