package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.jsapi.NoJetStream;
import dev.stationmaster.engine.link.Formed;
import dev.stationmaster.engine.link.RouteCard;
import dev.stationmaster.engine.link.RouteCluster;
import dev.stationmaster.engine.link.RouteSettings;
import dev.stationmaster.engine.link.Seat;
import dev.stationmaster.engine.monitor.NodeReport;
import dev.stationmaster.engine.router.SwitchBoard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a bare broker with routes has beside one by itself: links, addresses of the others for its clients, and streams
/// that are opened when it is known who keeps them.
final class RoutedPart implements RouteCluster.Listener {
    private static final Logger log = LoggerFactory.getLogger(RoutedPart.class);

    /// What clients are told at first shall hold those who are there already.
    private static final Duration LINK_WAIT_MAX = Duration.ofSeconds(1);

    /// Opens the streams of a member.
    interface Opener {
        StreamPart open(NodeConfig member) throws Exception;
    }

    private final NodeConfig alone;
    private final RouteSettings settings;
    private final ClientTerms terms;
    private final SwitchBoard board;
    private final ClientPart clients;
    private final ClusterFile file;
    private final Optional<Formed> before;
    private final RouteCluster cluster;
    private final LateStreams streams;
    private volatile @Nullable RaftPortReservation reservation;
    private @Nullable Opener opener;
    private String refused = "";

    /// @throws StartFailure when the store is not one for this cluster
    RoutedPart(NodeConfig alone, RouteSettings settings, NodeParts parts, String serverId, ClientPart clients) {
        this.alone = alone;
        this.settings = settings;
        this.terms = parts.terms();
        this.board = parts.board();
        this.clients = clients;
        this.file = new ClusterFile(alone.directory());
        if (terms.jetstream() && file.isOfSingleBroker() && !settings.routes().isEmpty()) {
            throw new StartFailure(
                    "SM-CLUSTER",
                    "Data directory " + alone.directory()
                            + " contains streams of a standalone broker; to join the cluster at " + settings.routes()
                            + ", start with an empty directory");
        }
        this.before =
                terms.jetstream() ? file.read(settings.name(), alone.serverName(), alone.secret()) : Optional.empty();
        RouteCard card = new RouteCard(
                alone.serverName(),
                serverId,
                settings.name().isEmpty() ? alone.clusterName() : settings.name(),
                !settings.name().isEmpty(),
                "",
                0,
                List.of(),
                terms.jetstream(),
                alone.secret(),
                terms.jetstream() ? raftPort() : 0);
        this.cluster = new RouteCluster(settings, card, before, board, this);
        this.streams = new LateStreams(
                this::routes,
                this::described,
                terms.jetstream()
                        ? Optional.of("JetStream is waiting for the brokers listed in 'cluster.routes'")
                        : Optional.empty());
    }

    private int raftPort() {
        Optional<Integer> kept = before.flatMap(formed -> formed.seats().stream()
                .filter(seat -> seat.name().equals(alone.serverName()))
                .map(Seat::raftPort)
                .findFirst());
        if (kept.isEmpty()) {
            return settings.raftPort().orElseGet(this::reservePort);
        }
        if (settings.raftPort().orElse(kept.get()) != kept.get()) {
            throw new StartFailure(
                    "SM-CLUSTER",
                    "'cluster.raft_port' is " + settings.raftPort().getAsInt() + ", but cluster '" + settings.name()
                            + "' was formed with port " + kept.get() + " for broker '" + alone.serverName() + "'",
                    2,
                    null);
        }
        return kept.get();
    }

    private int reservePort() {
        RaftPortReservation reserved = RaftPortReservation.on(settings.host());
        reservation = reserved;
        return reserved.port();
    }

    void releaseRaftPort() {
        RaftPortReservation reserved = reservation;
        if (reserved != null) {
            reserved.close();
        }
    }

    RouteCluster cluster() {
        return cluster;
    }

    LateStreams streams() {
        return streams;
    }

    /// The listener of clients is bound, and takes nobody yet.
    void start(Opener how) throws Exception {
        opener = how;
        board.join(cluster.links());
        clients.announce(cluster.name(), ownAddresses(), List.of());
        if (before.isPresent()) {
            open(before.get());
        } else if (terms.jetstream()) {
            refused = NoJetStream.serveForNow(
                    board, terms.homes().getFirst().space().prefix());
        }
        if (!settings.noAdvertise()) {
            clients.announceWebSocket(terms.webSocketHost().orElse(alone.host()));
        }
        cluster.start(settings.noAdvertise() ? List.of() : ownAddresses());
        cluster.awaitLinks(LINK_WAIT_MAX);
    }

    private List<String> ownAddresses() {
        return ClientAddresses.of(alone.host(), clients.port(), terms.advertise());
    }

    @Override
    public void onLinked(List<RouteCard> others, String name) {
        clients.announce(
                name,
                ownAddresses(),
                settings.noAdvertise()
                        ? List.of()
                        : others.stream()
                                .flatMap(card -> card.clientUrls().stream())
                                .toList());
    }

    @Override
    public void onFormed(Formed formed) {
        Thread.ofPlatform().name("forming").daemon().start(() -> {
            try {
                if (!settings.routes().isEmpty()) {
                    file.write(settings.name(), formed);
                }
                open(formed);
            } catch (Exception failure) {
                log.error(
                        "Failed to open the streams of cluster '{}': {}",
                        settings.name(),
                        failure.getMessage(),
                        failure);
            }
        });
    }

    private void open(Formed formed) throws Exception {
        Opener how = opener;
        if (how == null) {
            throw new IllegalStateException("The broker has not started yet");
        }
        if (!refused.isEmpty()) {
            board.withdraw(refused);
        }
        releaseRaftPort();
        StreamPart opened = how.open(member(formed));
        opened.serveRoot(clients.systemRequests());
        streams.join(opened.sink(), opened.report());
    }

    private NodeConfig member(Formed formed) {
        String host = settings.host();
        int node = 0;
        for (Seat seat : formed.seats()) {
            node = seat.name().equals(alone.serverName()) ? seat.node() : node;
        }
        int own = node;
        List<NodeConfig.Member> members = formed.seats().stream()
                .map(seat -> new NodeConfig.Member(
                        seat.node(),
                        seat.diskId(),
                        seat.node() == own ? host : seat.host(),
                        seat.node() == own ? alone.ports().client() : 0,
                        seat.raftPort(),
                        0))
                .toList();
        return new NodeConfig(
                own,
                alone.serverName(),
                settings.name(),
                formed.id(),
                alone.directory(),
                host,
                alone.ports(),
                members,
                alone.sync(),
                alone.syncInterval(),
                alone.maxPayload(),
                alone.access(),
                Optional.empty(),
                alone.allowedOrigins(),
                alone.tls(),
                alone.timeouts());
    }

    private List<NodeReport.RouteReport> routes() {
        return cluster.linked().stream()
                .flatMap(card -> cluster.stats(card.name()).stream()
                        .map(stats -> new NodeReport.RouteReport(
                                card.serverId(), card.name(), cluster.isConfigured(card.name()), stats)))
                .toList();
    }

    private NodeReport.ClusterListener described() {
        return new NodeReport.ClusterListener(
                cluster.name(),
                settings.host(),
                cluster.port(),
                settings.routes().stream().map(RouteSettings.Target::toString).toList());
    }
}
