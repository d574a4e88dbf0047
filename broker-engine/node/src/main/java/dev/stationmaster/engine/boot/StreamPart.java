package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.account.AllStreams;
import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.auth.SubjectSpaces.Home;
import dev.stationmaster.engine.backup.RestoreApi;
import dev.stationmaster.engine.backup.RestoreTargets;
import dev.stationmaster.engine.contract.CertificateExpiry;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Finding;
import dev.stationmaster.engine.deadletter.DeadLetterEnds;
import dev.stationmaster.engine.deadletter.Resend;
import dev.stationmaster.engine.deadletter.ResendCopier;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.jsapi.ClientChanges;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.jsapi.NoJetStream;
import dev.stationmaster.engine.jsapi.StreamValidation;
import dev.stationmaster.engine.leader.DeletedBacklogs;
import dev.stationmaster.engine.link.AppliedWatch;
import dev.stationmaster.engine.link.Links;
import dev.stationmaster.engine.link.RouteCluster;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.meta.CopyProblems;
import dev.stationmaster.engine.meta.LeaderBalancer;
import dev.stationmaster.engine.meta.MetaDirectory;
import dev.stationmaster.engine.meta.RowSweep;
import dev.stationmaster.engine.meta.SchemaCopier;
import dev.stationmaster.engine.meta.StreamRecreation;
import dev.stationmaster.engine.meta.TopologyStore;
import dev.stationmaster.engine.meta.UserCopier;
import dev.stationmaster.engine.monitor.SystemRequests;
import dev.stationmaster.engine.nodeapi.AccountStreams;
import dev.stationmaster.engine.nodeapi.FeedApi;
import dev.stationmaster.engine.nodeapi.FollowerReports;
import dev.stationmaster.engine.nodeapi.GroupReport;
import dev.stationmaster.engine.nodeapi.HealthMonitor;
import dev.stationmaster.engine.nodeapi.LeaderFront;
import dev.stationmaster.engine.nodeapi.MovesApi;
import dev.stationmaster.engine.nodeapi.NodeApi;
import dev.stationmaster.engine.nodeapi.RaftPage;
import dev.stationmaster.engine.nodeapi.StepDownApi;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.router.StreamSink;
import dev.stationmaster.engine.scaling.InternalStreamReplicas;
import dev.stationmaster.engine.scaling.ScaleApi;
import dev.stationmaster.engine.stationapi.ClientRoster;
import dev.stationmaster.engine.stationapi.DefaultStationSettings;
import dev.stationmaster.engine.stationapi.DeletionHook;
import dev.stationmaster.engine.stationapi.LostNodes;
import dev.stationmaster.engine.stationapi.ResentAcks;
import dev.stationmaster.engine.stationapi.StationApi;
import dev.stationmaster.engine.stationapi.StationOperations;
import dev.stationmaster.engine.stationclient.StationBackend;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.AuditWriter;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a node has for streams: the rooms of its first account with stations and the cluster's duties, the links of its
/// groups to other nodes, and the rooms of its other accounts.
final class StreamPart {
    private static final Logger log = LoggerFactory.getLogger(StreamPart.class);

    /// How long a starting node waits for the cluster before it takes clients anyway.
    private static final Duration CLUSTER_WAIT_MAX = Duration.ofSeconds(20);

    private static final long LOOK_MILLIS = 10;

    private final NodeConfig config;
    private final MetaDirectory directory;
    private final NodeParts parts;
    private final ClientTerms terms;
    private final Optional<RouteCluster> routes;
    private final Optional<MetadataStores> stores;
    private final Steps started;
    private final AppliedWatch applied;
    private final Links links;
    private final AccountRooms first;
    private final List<AccountRooms> others = new CopyOnWriteArrayList<>();
    private final Optional<ClientRoster> roster;
    private final Optional<ResentAcks> acks;
    private final HealthMonitor health;
    private final GroupReport report;
    private final LossRecord losses;
    private final ReplacementCleanup cleanup;
    private final StepDownApi stepDowns = new StepDownApi();

    /// Empty where the nodes are fixed: in a bare broker.
    private final Optional<NodeTopology> topology;

    private final CopyProblems copyProblems = new CopyProblems();

    /// Opens the streams; they are closed with what is in `started`.
    ///
    /// @param config with the members that keep streams
    /// @param directory of the first account
    /// @param figures of this node's clients
    /// @param routes whose links are used instead of own ones
    static StreamPart open(
            NodeConfig config,
            MetaDirectory directory,
            NodeParts parts,
            ProtocolPart protocols,
            Supplier<Map<String, Object>> figures,
            Optional<RouteCluster> routes,
            Steps started)
            throws InterruptedException {
        parts.leafs().offer(parts.terms().homes().getFirst().space().prefix(), directory);
        Optional<MetadataStores> stores = config.metadata()
                .map(where ->
                        parts.metadata().apply(new MetadataConfig(where.jdbcUrl(), where.user(), where.password())));
        stores.ifPresent(open -> started.add("metadata", open));
        StreamPart streams = new StreamPart(config, directory, parts, routes, stores, started);
        streams.addDuties();
        stores.ifPresent(_ -> streams.first.addDuty(protocols.duty()));
        streams.serve(figures, protocols);
        streams.start();
        streams.startOthers();
        return streams;
    }

    private StreamPart(
            NodeConfig config,
            MetaDirectory directory,
            NodeParts parts,
            Optional<RouteCluster> routes,
            Optional<MetadataStores> stores,
            Steps started)
            throws InterruptedException {
        this.config = config;
        this.losses = new LossRecord(config.directory(), config.node());
        this.directory = directory;
        this.parts = parts;
        this.terms = parts.terms();
        this.routes = routes;
        this.stores = stores;
        this.started = started;
        this.applied = new AppliedWatch(config.node(), config.timeouts().electionMin());
        // The groups send through the links, which hand them what comes in: asked for once the links are started.
        this.links = routes.map(RouteCluster::links)
                .orElseGet(() -> new Links(config, this::groups, parts.board(), applied));
        IntFunction<String> names =
                routes.<IntFunction<String>>map(cluster -> cluster::memberName).orElse(GroupReport::numbered);
        this.first = new AccountRooms(
                config,
                terms.homes().getFirst(),
                directory,
                parts,
                new AccountRooms.Neighbours(links, applied, links::onAppliedHere, names),
                stores.map(MetadataStores::deadLetters));
        Topology stored = TopologyFile.read(config.directory()).orElse(null);
        this.topology =
                stored == null ? Optional.empty() : Optional.of(new NodeTopology(config, stored, groups(), links));
        this.roster = stores.map(open -> new ClientRoster(open, config.node()));
        this.acks = stores.map(
                open -> new ResentAcks(directory, open.deadLetters(), open.consumers(), deadLetterEnds()::onResent));
        this.health =
                new HealthMonitor(config.node(), groups(), this::problems, watchCertificates(config), Ticker.system());
        this.report = new GroupReport(
                config,
                new GroupReport.JetStreamSettings(terms.domain(), terms.room()),
                links,
                first::flushes,
                new RaftPage(
                        config.node(),
                        groups(),
                        first.facts(),
                        node -> node == config.node() ? config.serverName() : names.apply(node)),
                this::accounts,
                health,
                () -> first.publishers().sources(config.node()));
        StreamRecreation recreation = new StreamRecreation(
                directory,
                groups().features(),
                groups(),
                (command, handler) -> groups().proposeRaw(GroupId.META, command, handler));
        this.cleanup = new ReplacementCleanup(new NodeDirectory(config), recreation, groups(), losses);
    }

    private static Supplier<Optional<CertificateExpiry>> watchCertificates(NodeConfig config) {
        return CertificateExpiry.watch(
                Stream.of(config.network().peerTls(), config.tls().map(NodeConfig.Tls::files))
                        .flatMap(Optional::stream)
                        .toList());
    }

    NodeGroups groups() {
        return first.groups();
    }

    private boolean isAlone() {
        return nodes().size() == 1;
    }

    /// The nodes of the cluster as they are now.
    List<NodeConfig.Member> nodes() {
        return groups().nodes();
    }

    private List<Integer> otherNodes() {
        return nodes().stream()
                .map(NodeConfig.Member::node)
                .filter(node -> node != config.node())
                .toList();
    }

    Optional<NodeTopology> topology() {
        return topology;
    }

    private DeadLetterEnds deadLetterEnds() {
        return new DeadLetterEnds(directory, first.inquiries());
    }

    private void addDuties() {
        stores.ifPresent(open -> {
            copyProblems.recordIn(open.audit());
            first.addDuty(UserCopier.duty(open.users(), directory, groups().features(), first.names(), copyProblems));
            first.addDuty(SchemaCopier.duty(open, directory, first::names, copyProblems));
            first.addDuty(RowSweep.duty(open, Instant::now, deadLetterEnds()::onExpired));
        });
        if (!isAlone() || topology.isPresent()) {
            first.addDuty(LeaderBalancer.duty(
                    groups(),
                    directory,
                    node -> mayLead(node) && !stepDowns.isRecent(node),
                    this::handOver,
                    Ticker.system()));
            stores.ifPresent(open -> first.addDuty(LostNodes.duty(open, this::lostNodes)));
            roster.ifPresent(open -> parts.timer().scheduleWithFixedDelay(() -> confirm(open), 5, 5, TimeUnit.SECONDS));
        }
        topology.ifPresent(local -> {
            ScaleApi scaling =
                    new ScaleApi(config.node(), groups(), new TopologyStore(directory, groups()), local, first.moves());
            first.addDuty(scaling.duty());
            first.addDuty(InternalStreamReplicas.duty(directory, local::current, first.moves()));
            scaling.serve(parts.board());
        });
    }

    private void confirm(ClientRoster clients) {
        if (!isAlone()) {
            clients.confirm();
        }
    }

    private List<Integer> lostNodes() {
        return otherNodes().stream().filter(node -> !links.isUp(node)).toList();
    }

    /// Raft elects a replica whose log is complete, but it serves only once it has applied that log.
    private boolean mayLead(int node) {
        return (node == config.node() || links.isUp(node))
                && !first.followerReports().hasUnhealthyReplica(node)
                && !groups().isDiskFull(node)
                && !groups().isDamaged(node)
                && !groups().hasWrongClock(node);
    }

    private void handOver(GroupId group, int to) {
        groups().request(
                        group,
                        new GroupRequest(
                                Message.of(LeaderSubjects.HAND_OVER + to, new byte[0]),
                                ClientIdentity.ofNode(config.node())));
    }

    private void serve(Supplier<Map<String, Object>> figures, ProtocolPart protocols) {
        ClientChanges changes = stores.map(this::changes).orElse(ClientChanges.UNTOLD);
        first.serve(changes);
        parts.board().join(links);
        terms.apart().forEach(prefix -> NoJetStream.serve(parts.board(), prefix));
        ResendCopier copier = new ResendCopier(directory, groups().features(), first.streams()::replay);
        Optional<Resend> resend = stores.map(open -> new Resend(open.deadLetters(), first.router(), copier));
        first.router().serve(ResentCopies.SUBJECTS + ">", first.streams()::onResendRequest);
        Optional<StationApi.Rooms> stations = stores.map(open -> new StationApi.Rooms(
                directory,
                first.names(),
                first.inquiries(),
                open,
                roster.orElseThrow(),
                first.office(),
                first.publishers(),
                resend.orElseThrow(),
                acks.orElseThrow(),
                changes,
                new DefaultStationSettings(
                        open.settings(), () -> groups().nodes().size()),
                new DeletionHook(),
                config.node()));
        new StationApi(first.router(), groups()).serve(stations);
        stations.map(this::backend).ifPresent(protocols::setBackend);
        stores.ifPresent(_ -> StreamValidation.serve(first.router()));
        stores.map(open -> new RestoreTargets(directory, first.names(), open.schemas()))
                .ifPresent(targets -> new RestoreApi(first.router(), targets, groups(), groups().features()).serve());
        cleanup.readPending();
        Supplier<Map<String, Object>> all = () -> {
            Map<String, Object> known = new LinkedHashMap<>(figures.get());
            known.put("usersVersion", directory.usersVersion());
            known.put("featureLevel", groups().features().current());
            known.put("featureLevelSupported", FeatureLevel.SUPPORTED);
            known.put("copyProblems", copyProblems());
            known.put("recreations", cleanup.reports());
            known.put("losses", losses.losses());
            databaseFault().ifPresent(fault -> known.put("databaseFault", fault));
            resend.ifPresent(letters -> known.put("deadLetters", figures(letters)));
            return known;
        };
        new NodeApi(config, parts.board(), directory, groups(), health, links::isUp, first.publishers(), all).start();
        if (!config.isBare()) {
            new FeedApi(parts.board(), config.serverName()).start(parts.timer());
        }
        stepDowns.serve(parts.board(), groups(), group -> handOver(group, 0));
        new LeaderFront(first.router(), directory, groups()).start();
        new MovesApi(first.router(), first.moves()).start();
    }

    private StationBackend backend(StationApi.Rooms stations) {
        return new StationBackend(
                config.node(),
                config.maxPayload(),
                directory,
                new Access(directory),
                first.router(),
                groups(),
                first.names(),
                first.inquiries(),
                first.streams(),
                new StationOperations(first.router(), groups(), stations));
    }

    private ClientChanges changes(MetadataStores open) {
        AuditWriter writer = new AuditWriter(open.audit());
        started.add("audit log", writer);
        DeletedBacklogs backlogs = new DeletedBacklogs(writer::writeSoon);
        started.add("deleted backlogs", backlogs);
        first.reportDeletedBacklogsTo(backlogs);
        return new ClientChanges(writer::writeSoon, Instant::now);
    }

    private Optional<Map<String, Object>> databaseFault() {
        return first.office()
                .fault()
                .or(() -> stores.flatMap(MetadataStores::observedFault))
                .map(fault -> Map.of("node", config.node(), "text", fault.text(), "remedy", fault.remedy()));
    }

    private Map<String, Object> figures(Resend resend) {
        return Map.of(
                "added", first.office().written(),
                "resent", resend.sent(),
                "waiting", first.office().waiting());
    }

    private void start() throws InterruptedException {
        groups().start();
        started.addStreams("groups", groups());
        startLink();
        cleanup.start();
        started.add("replacement cleanup", cleanup);
        monitorHealth();
        MetricsSetup.addHeadroom(parts.metrics(), config.directory(), groups().memory());
        first.office().start();
        started.add("dead letters", first.office());
        roster.ifPresent(open -> {
            open.start();
            started.add("client rows", open);
        });
        acks.ifPresent(open -> {
            open.start();
            started.add("resent dead letters", open);
        });
    }

    private void monitorHealth() {
        FollowerReports reports = first.followerReports();
        reports.serve(groups().peers());
        started.add("health monitor", health.start(groups().idle(), assessed -> {
            reports.send(assessed, groups());
            recordLosses(assessed);
        }));
    }

    private void recordLosses(NodeHealth assessed) {
        if (assessed.total(NodeHealth.Replica::lostMessages) > 0) {
            long now = System.currentTimeMillis();
            groups().status().forEach(held -> losses.onRepairStatus(held.group().name(), held.repair(), now));
        }
        losses.maybeSave();
    }

    /// What keeps this node from being healthy, beside its replicas and its disk.
    private Stream<Finding> problems() {
        List<Finding> problems = new ArrayList<>();
        String memory = groups().memory().problem();
        if (!memory.isEmpty()) {
            problems.add(new Finding(Finding.MEMORY_FULL, memory));
        }
        // Without names: the monitoring port needs no login.
        if (!copyProblems().isEmpty()) {
            problems.add(new Finding(
                    Finding.METADATA, "some users or schemas could not be replicated to the nodes; see the node log"));
        }
        workers()
                .flatMap(worker -> worker.problem().stream())
                .forEach(text -> problems.add(new Finding(Finding.WORKER, text)));
        return problems.stream();
    }

    /// Only the meta group's leader copies.
    private List<String> copyProblems() {
        return groups().leader(GroupId.META) == config.node() ? copyProblems.all() : List.of();
    }

    private void startLink() throws InterruptedException {
        if (routes.isPresent()) {
            links.join(config.node(), this::groups, applied);
        } else if (topology.isPresent()) {
            topology.get().start();
            started.add("link", links);
            started.add("topology", topology.get());
        } else if (!isAlone()) {
            links.start();
            started.add("link", links);
        }
    }

    /// Accounts beside the first one that keep streams: only where no other nodes would have to know of them.
    private void startOthers() {
        for (Home other : terms.homes().subList(1, terms.homes().size())) {
            String name = other.space().account();
            if (!isAlone()) {
                log.warn(
                        "JetStream is disabled for account '{}': a cluster supports JetStream for only one account",
                        name);
                NoJetStream.serve(parts.board(), other.space().prefix());
                continue;
            }
            AccountRooms rooms = new AccountRooms(
                    config.in(terms.folders().of(name)),
                    other,
                    new MetaDirectory(),
                    parts,
                    AccountRooms.Neighbours.none(config.node()),
                    Optional.empty());
            rooms.serve(ClientChanges.UNTOLD);
            rooms.start();
            others.add(rooms);
            parts.leafs().offer(other.space().prefix(), rooms.directory());
            started.addStreams("account " + name, rooms);
        }
    }

    /// Of all accounts.
    StreamSink sink() {
        return others.isEmpty()
                ? first.streams()
                : new AllStreams(Stream.concat(Stream.of(first), others.stream())
                        .<StreamSink>map(AccountRooms::streams)
                        .toList());
    }

    /// Empty where there are no stations.
    Optional<ClientRoster> roster() {
        return roster;
    }

    private List<AccountStreams> accounts() {
        return Stream.concat(Stream.of(first), others.stream())
                .flatMap(rooms -> rooms.report().stream())
                .toList();
    }

    private Stream<Worker> workers() {
        return Stream.of(
                        roster.stream().map(ClientRoster::worker),
                        acks.stream().map(ResentAcks::worker),
                        Stream.concat(Stream.of(first), others.stream()).flatMap(AccountRooms::workers))
                .flatMap(Function.identity());
    }

    /// Lets root send `$SYS.REQ.SERVER` requests to all members.
    void serveRoot(SystemRequests requests) {
        requests.serveRoot(groups().peers(), this::otherNodes);
    }

    GroupReport report() {
        return report;
    }

    /// Whether the meta group has a leader and the users are here.
    boolean isReady() {
        boolean users = !config.access().clusterUsers() || directory.usersVersion() > 0;
        return users && first.isReady() && others.stream().allMatch(AccountRooms::isReady);
    }

    /// Until [#isReady], within a time limit.
    void awaitCluster() throws InterruptedException {
        CountDownLatch ready = new CountDownLatch(1);
        var looking = parts.timer()
                .scheduleWithFixedDelay(
                        () -> {
                            if (isReady()) {
                                ready.countDown();
                            }
                        },
                        0,
                        LOOK_MILLIS,
                        TimeUnit.MILLISECONDS);
        if (!ready.await(CLUSTER_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
            log.warn(
                    "Cluster is not ready after {} s ({}); accepting client connections anyway",
                    CLUSTER_WAIT_MAX.toSeconds(),
                    first.isReady() ? "users not loaded yet" : "no leader");
        }
        looking.cancel(false);
    }
}
