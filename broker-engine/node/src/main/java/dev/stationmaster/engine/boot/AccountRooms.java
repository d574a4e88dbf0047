package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.account.AccountRouter;
import dev.stationmaster.engine.account.AccountSink;
import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.auth.SubjectSpaces.Home;
import dev.stationmaster.engine.deadletter.DeadLetterWriter;
import dev.stationmaster.engine.delivery.RecordingBudget;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.ingest.Ingest;
import dev.stationmaster.engine.ingest.Publishers;
import dev.stationmaster.engine.ingest.SchemaCheck;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.engine.jsapi.ApiAudit;
import dev.stationmaster.engine.jsapi.ApiFront;
import dev.stationmaster.engine.jsapi.ClientChanges;
import dev.stationmaster.engine.jsapi.Events;
import dev.stationmaster.engine.jsapi.Inquiries;
import dev.stationmaster.engine.jsapi.RestoreCalls;
import dev.stationmaster.engine.jsapi.StreamRestorer;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.leader.GroupLeader;
import dev.stationmaster.engine.leader.StreamLocator;
import dev.stationmaster.engine.link.AppliedWatch;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.FeatureSurvey;
import dev.stationmaster.engine.meta.GroupLoads;
import dev.stationmaster.engine.meta.LeaderDuty;
import dev.stationmaster.engine.meta.MetaDirectory;
import dev.stationmaster.engine.meta.MetaMachine;
import dev.stationmaster.engine.meta.MoveHost;
import dev.stationmaster.engine.meta.MoveList;
import dev.stationmaster.engine.meta.MoveRequests;
import dev.stationmaster.engine.meta.NameChanges;
import dev.stationmaster.engine.meta.NameRepair;
import dev.stationmaster.engine.meta.Placement;
import dev.stationmaster.engine.meta.StreamMover;
import dev.stationmaster.engine.meta.StreamMoves;
import dev.stationmaster.engine.nodeapi.AccountStreams;
import dev.stationmaster.engine.nodeapi.FollowerReports;
import dev.stationmaster.engine.nodeapi.GroupReport;
import dev.stationmaster.engine.nodeapi.LocalUsage;
import dev.stationmaster.engine.partition.DataMachine;
import dev.stationmaster.engine.partition.Effect;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.DeadLetterStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The streams of one account: groups of its own, in a folder of its own, and the API of their names, behind the
/// router that all accounts share (architecture.md#bare-brokers). A node's first account has these rooms too.
final class AccountRooms implements AutoCloseable {
    private final NodeConfig config;
    private final Home home;
    private final MetaDirectory directory;
    private final NodeParts parts;
    private final ClientTerms terms;
    private final Neighbours neighbours;
    private final Router router;
    private final AccountUsage usage;
    private final DeadLetterWriter office;
    private final RecordingBudget recordingBudget;
    private final FollowerReports followerReports;
    private final ClusterFacts facts;
    private final List<LeaderDuty> duties = new ArrayList<>();
    private final GroupLogs logs;
    private final NodeGroups groups;
    private final FeatureSurvey survey;
    private final FeatureLevelWait levelWait;
    private final NameChanges names;
    private final StreamMover mover;
    private final MoveList moveList;
    private final StreamMoves moves;
    private final Ingest ingest;
    private final Publishers publishers = new Publishers(Ticker.system());
    private final Inquiries inquiries;

    /// Written when the meta group is opened, read by the timer when this node leads it.
    private volatile @Nullable MetaMachine metaMachine;

    /// Written once by [#serve], read by monitoring.
    private volatile @Nullable AccountStreams served;

    private volatile Consumer<Effect.BacklogDeleted> deletedBacklogs = _ -> {};

    /// What the groups know of other nodes.
    ///
    /// @param onApplied hears how far this node has applied changes of names, on the meta group's loop
    /// @param names of the nodes by number
    record Neighbours(
            BatchTransport transport, AppliedWatch applied, LongConsumer onApplied, IntFunction<String> names) {
        /// A node by itself.
        static Neighbours none(int ownNode) {
            AppliedWatch applied = new AppliedWatch(ownNode);
            return new Neighbours(
                    BatchTransport.NONE, applied, index -> applied.onApplied(ownNode, index), GroupReport::numbered);
        }
    }

    /// @param config with the account's folder
    /// @param deadLetters empty where there are no stations
    AccountRooms(
            NodeConfig config,
            Home home,
            MetaDirectory directory,
            NodeParts parts,
            Neighbours neighbours,
            Optional<DeadLetterStore> deadLetters) {
        this.config = config;
        this.home = home;
        this.directory = directory;
        this.parts = parts;
        this.terms = parts.terms();
        this.neighbours = neighbours;
        this.router = AccountRouter.of(parts.board(), home.space());
        this.usage = new AccountUsage(home.limits());
        this.office = new DeadLetterWriter(directory, router, deadLetters, config.node());
        this.recordingBudget = RecordingBudget.ofHeap(deadLetters.isPresent());
        this.followerReports = new FollowerReports(config.node(), Ticker.system());
        this.facts = new NodeFacts(config.clusterName(), this::groups, directory, neighbours.names(), followerReports);
        duties.add(NameRepair.duty(this::metaMachine, this::names));
        this.logs = config.isBare()
                ? GroupLogs.bare(config, parts.metrics())
                : GroupLogs.ofCluster(config, parts.metrics());
        this.groups = new NodeGroups(
                config,
                LogLimitOverrides.from(Variables.all()),
                logs,
                neighbours.transport(),
                (context, folder) -> openMeta(context),
                DataMachine.factory(this::leader, config.timeouts().scrubInterval()),
                Node::onBroken,
                parts.metrics());
        this.survey = new FeatureSurvey(groups, config.node());
        this.levelWait = new FeatureLevelWait(groups.features(), survey, this::isNew);
        MoveHost moveHost = MoveHost.of(groups);
        GroupLoads loads = new GroupLoads(moveHost, groups.features());
        this.mover = new StreamMover(
                directory, moveHost, config.sync() == NodeConfig.Sync.ALWAYS ? Duration.ZERO : config.syncInterval());
        this.moveList = new MoveList(directory, groups, loads, mover, config.node());
        this.moves = new MoveRequests(
                directory,
                () -> Placement.of(groups.layout()),
                groups,
                loads,
                moveList,
                neighbours.applied(),
                node -> node == config.node()
                        ? config.serverName()
                        : neighbours.names().apply(node));
        this.names = new NameChanges(
                () -> Placement.of(groups.layout()),
                this::proposeMeta,
                groups.features(),
                groups,
                neighbours.applied(),
                loads::lightest);
        this.ingest = new Ingest(
                directory,
                groups,
                router,
                terms.domain(),
                usage,
                publishers,
                new SchemaCheck(directory, office, publishers),
                parts.acks(),
                config.node());
        this.inquiries = new Inquiries(router, groups, config.node());
    }

    private boolean isAlone() {
        return groups.nodes().size() == 1;
    }

    /// A routed broker takes clients before its cluster is formed; their first streams wait for the feature level.
    private void proposeMeta(byte[] command, OutcomeHandler handler) {
        if (config.isBare() && !levelWait.isOver()) {
            handler.onOutcome(new Outcome.Refused(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE));
        } else {
            groups.proposeRaw(GroupId.META, command, handler);
        }
    }

    private GroupMachine openMeta(GroupScope context) {
        MetaMachine machine = new MetaMachine(
                context,
                directory,
                index -> {
                    neighbours.onApplied().accept(index);
                    parts.leafs().refresh();
                    mover.wake();
                },
                leading(),
                survey::ask);
        metaMachine = machine;
        return machine;
    }

    /// What only the meta group's leader does.
    private MetaMachine.Leading leading() {
        return new MetaMachine.Leading() {
            @Override
            public void start() {
                duties.forEach(LeaderDuty::start);
                mover.start();
            }

            @Override
            public void stop() {
                duties.forEach(LeaderDuty::stop);
                mover.stop();
            }

            @Override
            public void answer(String reply, byte[] body) {
                router.deliver(reply, Message.of(reply, body));
            }
        };
    }

    private GroupLeader leader(GroupScope group, Partitions streams) {
        return new GroupLeader(
                        group,
                        streams,
                        router,
                        office,
                        recordingBudget,
                        config.node(),
                        config.serverName(),
                        terms.domain(),
                        usage,
                        facts,
                        StreamLocator.of(directory::stream, (to, request) -> groups.request(to, request)))
                .reportingDeletedBacklogsTo(backlog -> deletedBacklogs.accept(backlog));
    }

    /// Without a call, they are not reported.
    void reportDeletedBacklogsTo(Consumer<Effect.BacklogDeleted> listener) {
        deletedBacklogs = listener;
    }

    /// One more thing that only the meta group's leader does; before [#start].
    void addDuty(LeaderDuty duty) {
        duties.add(duty);
    }

    /// Takes what is published on the streams' subjects, and the subjects of the API.
    void serve(ClientChanges changes) {
        survey.serve();
        moveList.serve();
        parts.board().join(home.space().prefix(), new AccountSink(home.space(), ingest));
        Events events = new Events(router, config.node(), () -> System.currentTimeMillis() * 1_000_000, terms.domain());
        ApiFront api = new ApiFront(
                router,
                directory,
                names,
                moves,
                groups,
                inquiries,
                new RestoreCalls(
                        router,
                        directory,
                        new StreamRestorer(router, names, groups, inquiries, events, groups.features()),
                        config.directory().resolve("restore")),
                new ApiAudit(router, events, config.serverName(), changes),
                () -> !isAlone(),
                home.limits(),
                terms.room(),
                terms.domain());
        api.serve(router);
        served = new AccountStreams(
                home.space().account(),
                home.limits(),
                directory,
                groups,
                inquiries,
                api::calls,
                api::refusals,
                new LocalUsage(config.node(), groups, inquiries));
    }

    /// Starts all of it, where no links start in between; closed by [#close].
    void start() {
        groups.start();
        office.start();
    }

    /// What the monitoring pages say of its streams; empty before [#serve].
    Optional<AccountStreams> report() {
        return Optional.ofNullable(served);
    }

    Router router() {
        return router;
    }

    MetaDirectory directory() {
        return directory;
    }

    NodeGroups groups() {
        return groups;
    }

    ClusterFacts facts() {
        return facts;
    }

    FollowerReports followerReports() {
        return followerReports;
    }

    NameChanges names() {
        return names;
    }

    StreamMoves moves() {
        return moves;
    }

    Inquiries inquiries() {
        return inquiries;
    }

    DeadLetterWriter office() {
        return office;
    }

    Ingest streams() {
        return ingest;
    }

    Publishers publishers() {
        return publishers;
    }

    /// Threads that must not end while this is open.
    Stream<Worker> workers() {
        return Stream.of(groups.workers(), office.workers(), duties.stream().flatMap(duty -> duty.worker().stream()))
                .flatMap(Function.identity());
    }

    /// How often the logs were flushed.
    long flushes() {
        return logs.flushes();
    }

    /// Whether its groups have leaders, and the feature level is settled.
    boolean isReady() {
        return groups.leader(GroupId.META) != 0 && levelWait.isOver();
    }

    private boolean isNew() {
        MetaMachine machine = metaMachine;
        return machine == null || machine.startedEmpty();
    }

    private MetaMachine metaMachine() {
        MetaMachine machine = metaMachine;
        if (machine == null) {
            throw new IllegalStateException("The metadata Raft group is not open yet");
        }
        return machine;
    }

    @Override
    public void close() {
        office.close();
        groups.close();
    }
}
