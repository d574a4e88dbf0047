package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.contract.AllowedOrigins;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.monitor.JsonPages;
import dev.stationmaster.engine.monitor.MonitorServer;
import dev.stationmaster.engine.monitor.MonitorSources;
import dev.stationmaster.engine.monitor.MonitoredAccounts;
import dev.stationmaster.engine.monitor.NodeReport;
import dev.stationmaster.engine.monitor.SystemRequests;
import dev.stationmaster.engine.net.ClientServer;
import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.router.StreamSink;
import dev.stationmaster.engine.session.Connection;
import dev.stationmaster.engine.session.SessionRegistry;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.session.StallWatch;
import dev.stationmaster.engine.stationapi.ClientRoster;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a node has towards its clients: their ports, their sessions, monitoring, leaf connections. Ports are claimed
/// by [#start]; clients wait until [#serve].
final class ClientPart {
    private static final Logger log = LoggerFactory.getLogger(ClientPart.class);

    private static final long LOOK_MILLIS = 10;
    private static final Duration EVICTION_GRACE = Duration.ofMillis(250);

    private final NodeConfig config;
    private final Authenticator authenticator;
    private final String serverId;
    private final NodeParts parts;
    private final ProtocolPart protocols;
    private final ClientTerms terms;
    private final Steps started;
    private final NodeCounters counters = new NodeCounters();
    private final SessionRegistry sessions = new SessionRegistry();
    private final PortHandover handover = new PortHandover(this::listeners);
    private @Nullable EventLoops eventLoops;
    private @Nullable Claimed claimed;
    private volatile @Nullable MonitorServer monitor;
    private volatile @Nullable WebSocketDiscovery webSocketDiscovery;
    private volatile boolean serving;

    /// What there is when ports are claimed.
    private record Claimed(ClientServer server, EventLoops loops, StreamSink streams, SystemRequests systemRequests) {}

    ClientPart(
            NodeConfig config,
            Authenticator authenticator,
            String serverId,
            NodeParts parts,
            ProtocolPart protocols,
            Steps started) {
        this.protocols = protocols;
        this.config = config;
        this.authenticator = authenticator;
        this.serverId = serverId;
        this.parts = parts;
        this.terms = parts.terms();
        this.started = started;
    }

    /// Claims the ports; clients wait until [#serve].
    void start(StreamSink streams, Optional<ClientRoster> roster, NodeReport report, String clusterName) {
        EventLoops loops = Objects.requireNonNull(eventLoops, "startMonitor comes first");
        // These loops and the monitoring port are added again, so that they close before the streams they use.
        started.add("event loops", loops);
        ClientServer server = new ClientServer(settings(clusterName), services(streams, roster), loops);
        protocols.mqttOverWebSocket().ifPresent(server::serveMqtt);
        server.bind();
        JsonPages pages = new JsonPages(monitorSources(server, report));
        SystemRequests systemRequests = new SystemRequests(pages);
        systemRequests.serveAccounts();
        claimed = new Claimed(server, loops, streams, systemRequests);
        started.add("protocol services", protocols);
        started.add("clients", server);
        started.add("protocol ports", protocols::stopAccepting);
        protocols.bind(server.services(), loops);
        MonitorServer http = monitor;
        if (http != null) {
            http.serve(pages);
            started.add("monitoring", http);
        }
    }

    private ClientServer.Settings settings(String clusterName) {
        return new ClientServer.Settings(
                config.clientHost(),
                config.ports().client(),
                terms.webSocketHost().orElse(config.clientHost()),
                config.ports().websocket(),
                serverId,
                config.serverName(),
                clusterName,
                terms.jetstream(),
                terms.domain(),
                terms.advertise(),
                terms.tls(),
                terms.webSocketTls(),
                terms.webPages().orElse(AllowedOrigins.of(config.clientHost(), config.allowedOrigins())::allows),
                terms.webSocketOptions());
    }

    private SessionServices services(StreamSink streams, Optional<ClientRoster> roster) {
        return new SessionServices(
                config.node(),
                parts.board(),
                streams,
                authenticator,
                terms.limits(),
                counters,
                sessions,
                new ClientEvents(roster),
                new StallWatch(),
                Ticker.system(),
                WallClock.system());
    }

    private MonitorSources monitorSources(ClientServer server, NodeReport report) {
        return new MonitorSources(
                server,
                parts.board(),
                new MonitoredAccounts(terms.accounts(), terms.systemAccount()),
                report,
                parts.leafs()::connections,
                monitorHost(),
                this::monitorPort,
                () -> serving,
                Instant.now());
    }

    private String monitorHost() {
        return terms.monitorHost().orElse(config.host());
    }

    /// Call before the streams are recovered, so that probes see a node that is starting.
    void startMonitor() {
        EventLoops loops = new EventLoops(EventLoops.THREADS);
        eventLoops = loops;
        started.add("event loops", loops);
        if (config.ports().monitor() < 0) {
            return;
        }
        MonitorServer server = new MonitorServer(loops, parts.metrics());
        server.start(monitorHost(), config.ports().monitor());
        monitor = server;
        started.add("monitoring", server);
    }

    /// Tells clients of the members of a cluster; again whenever they change.
    void announceMembers(List<NodeConfig.Member> members) {
        announce(config.clusterName(), addresses(members, true), addresses(members, false));
        if (webSocketDiscovery != null) {
            return;
        }
        config.members().stream()
                .filter(member -> member.node() == config.node())
                .forEach(own -> announceWebSocket(config.advertisedHost(own)));
    }

    /// Exchanges WebSocket addresses with the other nodes, if this one has a WebSocket listener.
    ///
    /// @param host at which clients reach it
    void announceWebSocket(String host) {
        if (webSocketPort() >= 0) {
            WebSocketDiscovery discovery = new WebSocketDiscovery(parts.board(), bound().server());
            discovery.start(
                    ClientAddresses.of(
                            host, webSocketPort(), terms.webSocketOptions().advertise()),
                    parts.timer());
            webSocketDiscovery = discovery;
        }
    }

    SystemRequests systemRequests() {
        return bound().systemRequests();
    }

    private Claimed bound() {
        Claimed open = claimed;
        if (open == null) {
            throw new IllegalStateException("The client ports are not bound yet");
        }
        return open;
    }

    private List<String> addresses(List<NodeConfig.Member> members, boolean own) {
        return members.stream()
                .filter(member -> (member.node() == config.node()) == own)
                .map(config::clientAddress)
                .toList();
    }

    /// Tells clients where else they may connect.
    ///
    /// @param own addresses of this node
    /// @param others those of the other ones
    void announce(String clusterName, List<String> own, List<String> others) {
        Claimed open = claimed;
        if (open != null) {
            open.server().announce(clusterName, own, others);
        }
    }

    /// Clients are taken from now on, those of leaf connections too.
    void serve() throws InterruptedException {
        Claimed open = bound();
        parts.leafs().start(config, serverId, parts.board(), authenticator, open.streams(), open.loops(), started);
        Optional.ofNullable(webSocketDiscovery).ifPresent(WebSocketDiscovery::refresh);
        open.server().start();
        protocols.serve();
        serving = true;
    }

    /// Sends clients elsewhere, begins after the terms' grace and runs `done` when all are gone. Returns at once.
    void lameDuck(Runnable done) {
        Claimed open = claimed;
        if (open == null) {
            done.run();
            return;
        }
        log.info(
                "Entering lame duck mode; closing client connections within {} s",
                terms.lameDuckDuration().toSeconds());
        Optional.ofNullable(webSocketDiscovery).ifPresent(WebSocketDiscovery::withdraw);
        sendClientsAway(terms.lameDuckGrace(), terms.lameDuckDuration());
        parts.timer()
                .scheduleWithFixedDelay(
                        () -> {
                            if (sessions.connections().isEmpty()) {
                                done.run();
                            }
                        },
                        LOOK_MILLIS,
                        LOOK_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    /// Sends clients elsewhere at once, because this node leaves the cluster. Does not wait for them.
    void evict() {
        Optional.ofNullable(webSocketDiscovery).ifPresent(WebSocketDiscovery::withdraw);
        parts.acks().hold();
        parts.timer().scheduleWithFixedDelay(parts.acks()::flush, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        sendClientsAway(EVICTION_GRACE, EVICTION_GRACE.multipliedBy(2));
    }

    int connections() {
        return sessions.connections().size();
    }

    /// Stops accepting clients and ends their connections. Returns at once.
    void disconnectAll() {
        sendClientsAway(Duration.ZERO, Duration.ZERO);
    }

    private void sendClientsAway(Duration grace, Duration duration) {
        protocols.stopAccepting();
        bound().server().lameDuck(grace, duration);
        handover.onStoppedAccepting();
    }

    PortHandover handover() {
        return handover;
    }

    private Map<String, Listener> listeners() {
        Map<String, Listener> all = new LinkedHashMap<>(bound().server().listeners());
        all.putAll(protocols.listeners());
        return all;
    }

    /// Users have changed: ends the connections of those who are no longer let in.
    void recheckUsers() {
        sessions.connections().forEach(Connection::recheck);
    }

    /// -1 before [#start].
    int port() {
        Claimed open = claimed;
        return open == null ? -1 : open.server().port();
    }

    /// -1 when not served.
    int webSocketPort() {
        Claimed open = claimed;
        return open == null ? -1 : open.server().webSocketPort();
    }

    /// -1 when not served.
    int monitorPort() {
        MonitorServer open = monitor;
        return open == null ? -1 : open.port();
    }

    long inUserMessages() {
        return counters.inUserMessages();
    }

    /// Figures of this node's clients, by their JSON names.
    Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("connections", counters.connections());
        figures.put("subscriptions", parts.board().subscriptionCount());
        figures.put("slowConsumers", counters.slowConsumers());
        figures.put("inMsgs", counters.inMessages());
        figures.put("outMsgs", counters.outMessages());
        figures.put("inBytes", counters.inBytes());
        figures.put("outBytes", counters.outBytes());
        return figures;
    }
}
