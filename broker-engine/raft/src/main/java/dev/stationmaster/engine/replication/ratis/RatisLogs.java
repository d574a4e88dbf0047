package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.HeartbeatChannel;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.tls.PeerTls;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.TimedStep;
import dev.stationmaster.engine.worker.Worker;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Raft server of one node: one gRPC port, many groups. Opens each group itself. Addresses come from the node's
/// configuration, whatever Raft stored of them; which disk of a node is a group's peer is in the group's log.
public final class RatisLogs implements ReplicatedLogs {
    private static final Logger LOG = LoggerFactory.getLogger(RatisLogs.class);

    /// For a peer to send its HTTP/2 preface; gRPC's default is two minutes.
    private static final int HANDSHAKE_SECONDS_MAX = 10;

    private static final Duration CLOSE_MAX = Duration.ofSeconds(3);
    private static final long OPEN_FREE_BYTES_MIN = 256 * 1024;

    private final NodeConfig config;
    private final NodeMetrics metrics;
    private final int clusterPort;
    private final RaftNames names;
    private final RaftProperties properties;
    private final RaftServer server;
    private final Map<RaftGroupId, GroupStateMachine> stateMachines = new ConcurrentHashMap<>();
    private final Map<GroupId, RatisLog> logs = new ConcurrentHashMap<>();
    private final LeaderCommits leaderCommits = new LeaderCommits();
    private final AtomicLong calls = new AtomicLong();
    private final Path groupDirectories;
    private final IntervalFlush intervalFlush;
    private final SilentPeers silentPeers;
    private final Worker peerReplacement;
    private final MergedHeartbeats mergedHeartbeats;
    private final HeartbeatReplay heartbeatReplay;
    private final RaftEnvironment environment;
    private final ElectionBackoff backoff = new ElectionBackoff();
    /// Bounded by the jobs of the [ReplicaMonitor]s. Idle threads end by themselves.
    private final Executor monitorJobs = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("raft monitor job ", 1).factory());
    private volatile IdleDetector idle = IdleDetector.neverIdle();

    private final Worker monitor = Worker.paced(
            "raft monitor",
            DiskWatch.PERIOD,
            () -> idle.pause(DiskWatch.PERIOD, ReplicaMonitor.IDLE_PERIOD),
            () -> logs.values().forEach(log -> log.monitor().tick(monitorJobs, idle.isIdle())));

    private volatile DiskIds diskIds = DiskIds.UNKNOWN;
    private volatile long heartbeatMillisMax = RepeatingGrpc.HEARTBEAT_MILLIS_MAX;

    /// Guarded by `this`.
    private boolean hasPeerWorkers;

    public RatisLogs(NodeConfig config) {
        this(config, NodeMetrics.NONE);
    }

    public RatisLogs(NodeConfig config, NodeMetrics metrics) {
        this(config, RaftEnvironment.system(SilentPeers.PATIENCE), metrics);
    }

    RatisLogs(NodeConfig config, RaftEnvironment environment, NodeMetrics metrics) {
        // Ratis ends the JVM when its port is taken; here it throws instead.
        ExitUtils.disableSystemExit();
        this.config = config;
        this.metrics = metrics;
        this.environment = environment;
        this.clusterPort = config.members().stream()
                .filter(member -> member.node() == config.node())
                .findFirst()
                .orElseThrow()
                .clusterPort();
        this.names = new RaftNames(config);
        this.groupDirectories = RaftFiles.root(config);
        this.intervalFlush = new IntervalFlush(groupDirectories, config.syncInterval(), this::onFlushFailed);
        this.silentPeers = new SilentPeers(environment.silenceTimeout(), logs::values, this::connectAnew, () -> idle);
        this.peerReplacement = PeerReplacement.worker(logs::values, () -> diskIds, () -> idle);
        this.mergedHeartbeats = new MergedHeartbeats(names::node);
        this.heartbeatReplay = new HeartbeatReplay(names::node);
        this.properties = RaftSettings.of(config, clusterPort);
        RaftConfigKeys.Rpc.setType(properties, new RepeatingGrpc());
        Parameters parameters = new Parameters();
        RepeatingGrpc.setHeartbeatMillisMax(parameters, () -> heartbeatMillisMax);
        RepeatingGrpc.setEnvironment(parameters, environment);
        RepeatingGrpc.setHeartbeatMerging(parameters, mergedHeartbeats, heartbeatReplay);
        PeerTls.of(config).ifPresent(tls -> RaftTls.configure(parameters, tls, names));
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> builder.handshakeTimeout(HANDSHAKE_SECONDS_MAX, TimeUnit.SECONDS)
                        // Runs last, so it records only requests that have passed the checks.
                        .intercept(heartbeatReplay)
                        .intercept(new NoBlindCommits())
                        .intercept(new SnapshotNotificationThrottle())
                        .intercept(leaderCommits)
                        .intercept(new RecipientCheck(names.peer(config.node()).getId()))
                        .intercept(new IsolationCheck(names))
                        .intercept(new SenderCheck())
                        .intercept(new PeersOnly()));
        try {
            this.server = RaftServer.newBuilder()
                    .setServerId(names.peer(config.node()).getId())
                    .setStateMachineRegistry(this::stateMachine)
                    .setThreadGroup(RaftThreads.GROUP)
                    .setProperties(properties)
                    .setParameters(parameters)
                    .build();
        } catch (IOException e) {
            throw new ReplicationException("the Raft server of node " + config.node() + " cannot be built", e);
        }
    }

    /// For tests of what must not depend on a periodic heartbeat.
    void setHeartbeatIntervalMax(Duration interval) {
        heartbeatMillisMax = interval.toMillis();
    }

    /// Whether this node has a Raft log of the group on its disk.
    public static boolean holds(NodeConfig config, GroupId group) {
        return Files.isDirectory(new RaftFiles(config, group).directory());
    }

    @Override
    public void lookUpDisksWith(DiskIds lookup) {
        diskIds = lookup;
    }

    @Override
    public void mergeHeartbeatsOver(HeartbeatChannel channel) {
        channel.register(heartbeatReplay);
        mergedHeartbeats.setChannel(channel);
    }

    @Override
    public void backOffWhileIdle(IdleDetector detector) {
        idle = detector;
    }

    @Override
    public synchronized void setNodes(List<NodeConfig.Member> nodes) {
        names.setNodes(nodes);
        if (isRunning()) {
            announcePeers();
            startPeerWorkers();
        }
    }

    /// Ratis keeps the first address that it hears for a peer: ours, before any that was stored.
    private void announcePeers() {
        server.getServerRpc()
                .addRaftPeers(names.peers().stream()
                        .filter(peer -> !peer.getId().equals(server.getId()))
                        .toList());
    }

    private synchronized void startPeerWorkers() {
        if (!hasPeerWorkers && names.peers().size() > 1) {
            hasPeerWorkers = true;
            peerReplacement.start();
            mergedHeartbeats.worker().start();
        }
    }

    @Override
    public void start() {
        requirePortFree();
        RaftServerConfigKeys.setStorageDir(properties, List.of(groupDirectories.toFile()));
        announcePeers();
        try {
            server.start();
        } catch (IOException | RuntimeException e) {
            throw new ReplicationException(
                    "the Raft server of node " + config.node() + " cannot start on " + config.peerHost() + ":"
                            + clusterPort,
                    e);
        }
        if (config.sync() == NodeConfig.Sync.INTERVAL) {
            intervalFlush.start();
        }
        silentPeers.start();
        monitor.start();
        startPeerWorkers();
    }

    @Override
    public synchronized ReplicatedLog open(GroupId group, List<Integer> members, LogReplica replica) {
        requireSpace(group);
        RaftGroup raftGroup =
                names.group(group, new RaftFiles(config, group).joinsExistingGroup() ? List.of() : members);
        GroupManagementRequest add = GroupManagementRequest.newAdd(
                ClientId.emptyClientId(), server.getId(), calls.incrementAndGet(), raftGroup, false);
        RatisMetrics.attach(RaftGroupMemberId.valueOf(server.getId(), raftGroup.getGroupId()), group, metrics);
        leaderCommits.track(raftGroup.getGroupId());
        heartbeatReplay.track(raftGroup.getGroupId());
        try {
            GroupStateMachine stateMachine = prepare(group, members.size(), replica);
            stateMachines.put(raftGroup.getGroupId(), stateMachine);
            RaftClientReply reply = server.groupManagement(add);
            if (!reply.isSuccess()) {
                throw notOpened(group, raftGroup, reply.getException());
            }
            RaftServer.Division division = server.getDivision(raftGroup.getGroupId());
            RatisLog log = new RatisLog(
                    group, names, server, division, config.timeouts().scrubInterval(), leaderCommits, members);
            logs.put(group, log);
            AtomicVoteStorage.install(division.getRaftLog(), stateMachine);
            stateMachine.guard().onOpened();
            log.problem().ifPresent(problem -> LOG.warn("[group {}] This replica {}", group, problem.text()));
            return log;
        } catch (IOException e) {
            throw notOpened(group, raftGroup, e);
        }
    }

    /// Recovers the group's files and chooses the timeouts with which Ratis opens it.
    private GroupStateMachine prepare(GroupId group, int members, LogReplica replica) throws IOException {
        Duration needed = backoff.minimum();
        boolean slowDisk = needed.compareTo(config.timeouts().electionMin()) > 0;
        NodeConfig.Timeouts timeouts = slowDisk ? config.timeouts().withElection(needed) : config.timeouts();
        RaftSettings.setElectionTimeouts(properties, members, timeouts);
        if (slowDisk) {
            RaftSettings.delayFirstElection(properties);
        }
        RaftFiles files = files(group);
        LogRecovery.Result recovered =
                environment.recovery().run(files, replica.durablePosition(), members, config.sync());
        Abstention abstention = new Abstention(group, recovered.mark(), recovered.reason());
        GroupStateMachine.Safeguards safeguards = new GroupStateMachine.Safeguards(
                recovered.mark(),
                new ReplicaGuard(abstention, new DiskWatch(timeouts.electionMax())),
                new LeaderLease(environment.leaseClock()),
                backoff.new Votes(timeouts.electionMin(), replica::onLogFailed));
        return new GroupStateMachine(files, names, replica, safeguards);
    }

    @Override
    public void close(GroupId group) {
        RaftGroupId id = names.groupId(group);
        heartbeatReplay.forget(id);
        RatisLog log = logs.remove(group);
        GroupStateMachine stateMachine = stateMachines.remove(id);
        try {
            if (log != null) {
                GroupStateMachine.of(log.division()).onClosing();
                server.groupManagement(GroupManagementRequest.newRemove(
                        ClientId.emptyClientId(), server.getId(), calls.incrementAndGet(), id, false, false));
            } else if (stateMachine != null) {
                stateMachine.releaseStorage();
            }
        } catch (IOException e) {
            throw new ReplicationException(
                    "the Raft log of group " + group + " cannot be closed: " + e.getMessage(), e);
        } finally {
            if (stateMachine != null) {
                stateMachine.closeFiles();
            }
        }
    }

    @Override
    public long indexBeforeLog(GroupId group) {
        try {
            return files(group).indexBeforeLog();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte[] membership(GroupId group) {
        try {
            return files(group)
                    .configuration()
                    .read()
                    .map(LogEntryProto::toByteArray)
                    .orElse(new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void adoptMembership(GroupId group, byte[] membership) {
        try {
            files(group).configuration().adopt(membership);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ratis rewrites small files as a group opens, and leaves them empty if that fails.
    private void requireSpace(GroupId group) {
        File volume = config.directory().toFile();
        long free = volume.getUsableSpace();
        if (free < OPEN_FREE_BYTES_MIN && volume.getTotalSpace() > 0) {
            throw new ReplicationException("group " + group + " cannot be opened: the volume containing " + volume
                    + " has " + free + " bytes free, and " + OPEN_FREE_BYTES_MIN + " are needed");
        }
    }

    private RaftFiles files(GroupId group) {
        return new RaftFiles(config, group);
    }

    /// Ratis tells what is wrong in its innermost cause, but not where.
    private ReplicationException notOpened(GroupId group, RaftGroup raftGroup, Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        Path files = groupDirectories.resolve(raftGroup.getGroupId().getUuid().toString());
        String message =
                "group " + group + " cannot be opened from its Raft files in " + files + ": " + root.getMessage();
        return new ReplicationException(message, cause);
    }

    @Override
    public List<Worker> workers() {
        return List.of(
                intervalFlush.worker(), silentPeers.worker(), peerReplacement, mergedHeartbeats.worker(), monitor);
    }

    @Override
    public void close() {
        intervalFlush.close();
        silentPeers.close();
        peerReplacement.close();
        mergedHeartbeats.close();
        heartbeatReplay.close();
        monitor.close();
        stateMachines.values().forEach(GroupStateMachine::onClosing);
        // After the logs, Ratis waits seconds for each connection to a peer, which may be stopping too.
        TimedStep.start("closing the Raft server of node " + config.node(), server::close)
                .await(CLOSE_MAX, () -> openGroups().isEmpty());
        List<GroupId> open = openGroups();
        if (!open.isEmpty()) {
            LOG.warn("The Raft logs of {} were not closed; all acknowledged entries are on disk", open);
        }
        stateMachines.values().removeIf(machine -> {
            RatisLog log = logs.get(machine.files().group());
            boolean closed = log == null || log.isClosed();
            if (closed) {
                machine.closeFiles();
            }
            return closed;
        });
    }

    private List<GroupId> openGroups() {
        return logs.values().stream()
                .filter(log -> !log.isClosed())
                .map(RatisLog::group)
                .toList();
    }

    /// Whether the server still runs: liveness of the node.
    public boolean isRunning() {
        return server.getLifeCycleState() == LifeCycle.State.RUNNING;
    }

    private void connectAnew(int node) {
        logs.values().stream()
                .flatMap(log -> log.members().replicas().stream())
                .filter(replica -> replica.node() == node)
                .map(GroupMembers.Replica::id)
                .distinct()
                .forEach(peer -> server.getServerRpc().handleException(peer, new IOException("no response"), true));
    }

    private void onFlushFailed(String reason) {
        stateMachines.values().forEach(stateMachine -> stateMachine.onStorageFailed(reason));
    }

    private GroupStateMachine stateMachine(RaftGroupId id) {
        GroupStateMachine stateMachine = stateMachines.get(id);
        if (stateMachine == null) {
            throw new IllegalStateException("group " + id + " has not been opened");
        }
        return stateMachine;
    }

    private void requirePortFree() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getByName(config.peerHost()), clusterPort));
        } catch (IOException e) {
            throw new ReplicationException(
                    "cluster port " + config.peerHost() + ":" + clusterPort + " is already in use", e);
        }
    }
}
