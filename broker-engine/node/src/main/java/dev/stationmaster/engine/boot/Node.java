package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.auth.ClusterAccess;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.ingest.PendingAcks;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.engine.link.RouteCluster;
import dev.stationmaster.engine.link.RouteSettings;
import dev.stationmaster.engine.meta.MetaDirectory;
import dev.stationmaster.engine.monitor.NodeReport;
import dev.stationmaster.engine.nodeapi.ActivityApi;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.router.NoStreams;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.storage.Ballast;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordCheck;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One broker node, put together. Started and closed by one thread.
///
/// Start: groups (files, Raft) → link → the meta group has a leader and its users are here → clients. Close is the
/// reverse: clients are sent away, what is under way is finished, leaderships are handed over, checkpoints are
/// written.
final class Node implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private final NodeConfig config;
    private final MetaDirectory directory;
    private final String serverId;
    private final NodeParts parts;
    private final Optional<RouteSettings> routes;
    private final Steps started = new Steps();
    private final ProtocolPart protocols;
    private final ClientPart clients;
    private @Nullable RouteCluster cluster;
    private volatile boolean isClusterStopping;

    private Node(
            NodeConfig config,
            MetaDirectory directory,
            Authenticator authenticator,
            ClientTerms terms,
            Optional<RouteSettings> routes,
            Function<MetadataConfig, MetadataStores> metadata) {
        this.config = config;
        this.directory = directory;
        this.serverId = config.isBare() ? ServerId.next() : config.serverName();
        this.parts = new NodeParts(
                terms,
                new SwitchBoard(),
                new ScheduledThreadPoolExecutor(
                        1,
                        Thread.ofPlatform().daemon().name("node-timer").factory(),
                        new ThreadPoolExecutor.DiscardPolicy()),
                new LeafPart(terms),
                MetricsSetup.open(config, routes, Variables.all(), started),
                new PendingAcks(),
                metadata);
        this.protocols = new ProtocolPart(config, parts);
        this.routes = routes;
        this.clients = new ClientPart(config, authenticator, serverId, parts, protocols, started);
    }

    /// A node of a cluster: users come from the metadata.
    static Node ofCluster(NodeConfig config) {
        return ofCluster(config, MetadataStores::open);
    }

    static Node ofCluster(NodeConfig config, Function<MetadataConfig, MetadataStores> metadata) {
        MetaDirectory directory = new MetaDirectory();
        PasswordCheck passwords = new PasswordCheck();
        Authenticator access = new ClusterAccess(
                config.access(),
                directory::user,
                passwords,
                new Access(directory)::permissions,
                config.protocols().localLogin() ? Authenticator.LocalLogin.ON : Authenticator.LocalLogin.OFF);
        Node node = new Node(config, directory, access, ClientTerms.of(config), Optional.empty(), metadata);
        node.started.add("password check", passwords);
        directory.onUsersChanged(node.clients::recheckUsers);
        return node;
    }

    /// A broker by itself.
    static Node bare(NodeConfig config, Authenticator authenticator, ClientTerms terms) {
        return new Node(config, new MetaDirectory(), authenticator, terms, Optional.empty(), MetadataStores::open);
    }

    /// A broker that forms a cluster with those that its routes lead to.
    ///
    /// @param config of this broker alone
    static Node routed(NodeConfig config, Authenticator authenticator, ClientTerms terms, RouteSettings routes) {
        return new Node(config, new MetaDirectory(), authenticator, terms, Optional.of(routes), MetadataStores::open);
    }

    void start() throws Exception {
        try {
            if (parts.terms().jetstream()) {
                started.add("disk ballast", Ballast.start(config.directory()));
            }
            clients.startMonitor();
            if (routes.isPresent()) {
                startRouted(routes.get());
            } else if (parts.terms().jetstream()) {
                startFixed();
            } else {
                clients.start(new NoStreams(), Optional.empty(), NodeReport.NONE, "");
                clients.serve();
            }
        } catch (Exception failure) {
            close();
            if (UnsupportedFormatException.find(failure).isPresent()) {
                throw new StartFailure("SM-DATA-VERSION", String.valueOf(failure.getMessage()), failure);
            }
            throw failure;
        }
    }

    private void startFixed() throws InterruptedException {
        StreamPart streams = openStreams(config, Optional.empty(), started);
        boolean several = streams.nodes().size() > 1;
        clients.start(streams.sink(), streams.roster(), streams.report(), several ? config.clusterName() : "");
        streams.serveRoot(clients.systemRequests());
        if (!config.isBare()) {
            new ActivityApi(streams.groups().idle()::isIdle, clients::inUserMessages, parts.timer())
                    .start(parts.board(), config.node());
        }
        PlannedStop.register(started, streams.groups(), clients, parts.acks(), () -> isClusterStopping);
        Optional<NodeTopology> topology = streams.topology();
        if (topology.isPresent()) {
            ClientAdmission admission = new ClientAdmission(config, topology.get(), streams, clients);
            started.add("client admission", admission);
            admission.start();
            return;
        }
        if (several) {
            clients.announceMembers(config.members());
        }
        streams.awaitCluster();
        clients.serve();
    }

    /// Clients are served at once; with JetStream, streams follow as soon as the cluster is formed.
    private void startRouted(RouteSettings settings) throws Exception {
        Steps late = new Steps();
        RoutedPart part = new RoutedPart(config, settings, parts, serverId, clients);
        started.add("Raft port", part::releaseRaftPort);
        RouteCluster joined = part.cluster();
        clients.start(part.streams(), Optional.empty(), part.streams(), joined.name());
        started.addBelow("streams", late);
        started.addBelow("link", joined);
        cluster = joined;
        part.start(member -> openStreams(member, Optional.of(joined), late));
        clients.serve();
    }

    private StreamPart openStreams(NodeConfig config, Optional<RouteCluster> routes, Steps started)
            throws InterruptedException {
        return StreamPart.open(config, directory, parts, protocols, clients::figures, routes, started);
    }

    /// Sends clients elsewhere, begins after the terms' grace and runs `done` when all are gone. Returns at once.
    void lameDuck(Runnable done) {
        clients.lameDuck(done);
    }

    MetaDirectory directory() {
        return directory;
    }

    ProtocolPart protocols() {
        return protocols;
    }

    PortHandover portHandover() {
        return clients.handover();
    }

    int clientPort() {
        return clients.port();
    }

    int webSocketPort() {
        return clients.webSocketPort();
    }

    int monitorPort() {
        return clients.monitorPort();
    }

    /// -1 when leaf connections are not accepted.
    int leafPort() {
        return parts.leafs().port();
    }

    /// -1 without routes.
    int routePort() {
        RouteCluster joined = cluster;
        return joined == null ? -1 : joined.port();
    }

    /// Call before [#close] when all nodes stop, so that none is left to take over leaderships or clients.
    void onClusterStopping() {
        isClusterStopping = true;
    }

    @Override
    public void close() {
        parts.timer().shutdownNow();
        started.close();
    }

    /// A replica stopped by itself. The other members go on, and so do this node's other replicas.
    static void onBroken(GroupId group, String why) {
        log.error("[{}] Replica stopped and will be restarted: {}", group, why);
    }
}
