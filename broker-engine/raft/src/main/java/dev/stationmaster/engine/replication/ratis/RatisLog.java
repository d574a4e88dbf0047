package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ReplicatedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One group's log on Ratis. Requests go straight to the division: through the server's front they would be handed to
/// a pool and waited for. The cast to the asynchronous protocol rests on Ratis 3.3's implementation.
final class RatisLog implements ReplicatedLog {
    private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);
    private static final Duration HAND_OVER_PAUSE = Duration.ofMillis(10);
    /// Ratis tells the heir once, and waits out its time if that was lost.
    private static final Duration HAND_OVER_TRY = Duration.ofSeconds(1);

    private final StuckFollowers stuck = new StuckFollowers();
    private final StuckTransfer stuckTransfer = new StuckTransfer();
    private final GroupId group;
    private final RaftNames names;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final GroupStateMachine stateMachine;
    private final LeaderCommits leaderCommits;
    private final GroupMembers members;
    private final ClientId writer = ClientId.randomId();
    private final LogPurge purge;
    private final ReplicaMonitor monitor;
    private final EarlyElection earlyElection;
    private final DivisionShutdown shutdown;
    private final AtomicLong calls = new AtomicLong();

    RatisLog(
            GroupId group,
            RaftNames names,
            RaftServer server,
            RaftServer.Division division,
            Duration scrubInterval,
            LeaderCommits leaderCommits,
            List<Integer> members) {
        this.group = group;
        this.names = names;
        this.server = server;
        this.division = division;
        this.stateMachine = GroupStateMachine.of(division);
        this.leaderCommits = leaderCommits;
        this.members = new GroupMembers(group, names, division, members);
        RaftFiles files = stateMachine.files();
        this.purge = new LogPurge(
                files,
                (RaftLogBase) division.getRaftLog(),
                stateMachine.purgeLock().writeLock(),
                stateMachine::isClosing);
        LogScrub scrub =
                new LogScrub(files, division.getRaftLog(), stateMachine.replica(), this::forgetUpTo, scrubInterval);
        this.monitor = new ReplicaMonitor(this, division, files, scrub, new MemberPoll(names, division, this.members));
        this.earlyElection = new EarlyElection(group, names, division, this.members);
        this.shutdown = new DivisionShutdown(group, division);
        stateMachine.setBeforeLogCloses(shutdown::stopCacheEviction);
    }

    @Override
    public GroupId group() {
        return group;
    }

    @Override
    public void propose(Proposal entry) {
        onActivity();
        byte[] header = entry.header();
        ByteBuffer data =
                ByteBuffer.allocate(4 + header.length + entry.payload().length());
        entry.payload().writeTo(data.putInt(header.length).put(header));
        RaftClientRequest request = request(writer, RaftClientRequest.writeRequestType())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(data.array())))
                .build();
        submit(request, (reply, failure) -> entry.done().accept(judge(reply, failure)));
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> answer) {
        long term = term();
        if (isLeaderReady()) {
            stateMachine.lease().confirm(term, members::isQuorumWith, answer);
        } else {
            answer.accept(false);
        }
    }

    @Override
    public Optional<LogProblem> problem() {
        return monitor.problem();
    }

    @Override
    public void onLinkDown(int node) {
        earlyElection.onLinkDown(node);
    }

    /// Keeps the node from becoming idle.
    void onActivity() {
        stateMachine.replica().onActivity();
    }

    RaftServer.Division division() {
        return division;
    }

    LogPurge purge() {
        return purge;
    }

    EarlyElection earlyElection() {
        return earlyElection;
    }

    ReplicaMonitor monitor() {
        return monitor;
    }

    @Override
    public int leader() {
        return names.node(division.getInfo().getLeaderId());
    }

    @Override
    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Override
    public boolean isLeaderReady() {
        return division.getInfo().isLeaderReady() && stateMachine.nanosUntilTakeover() <= 0;
    }

    /// What counts is who leads, and not Ratis' answer: 3.3 lets the time limit of a hand-over that is long done end
    /// the one that is under way, which may go through all the same. It also refuses one while its leader is new.
    @Override
    public boolean transferLeadership(int node, long timeoutMillis) {
        DivisionInfo info = division.getInfo();
        if (!info.isLeader()) {
            return true;
        }
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        try {
            for (long left = timeoutMillis; left > 0 && !isLedByAnother(); left = millisUntil(end)) {
                RaftPeerId heir = node != 0 ? members.voter(node).orElse(null) : furthestFollower();
                if (info.isLeader()) {
                    if (heir == null) {
                        return false;
                    }
                    askToLead(heir, left);
                }
                if (!isLedByAnother()) {
                    Thread.sleep(HAND_OVER_PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException | TimeoutException e) {
            LOG.info("[group {}] Leadership transfer failed: {}", group, e.toString());
        }
        return isLedByAnother();
    }

    /// @param heir null for none
    private void askToLead(@Nullable RaftPeerId heir, long timeoutMillis)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                writer,
                server.getId(),
                names.groupId(group),
                calls.incrementAndGet(),
                heir,
                Math.min(timeoutMillis, HAND_OVER_TRY.toMillis()));
        server.transferLeadershipAsync(request).get(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /// Gives up leadership without writing to the disk.
    void resign(String reason) {
        long term = term();
        if (!transferLeadership(0, HAND_OVER_TRY.toMillis()) && term() == term) {
            stepDown();
        }
        LOG.warn("[group {}] This replica gave up its leadership because {}", group, reason);
    }

    private void abortTransfer() {
        LOG.warn(
                "[group {}] A leadership transfer has not ended within {} s; stepping down",
                group,
                StuckTransfer.TIMEOUT.toSeconds());
        stepDown();
    }

    /// Forces an election.
    private void stepDown() {
        try {
            askToLead(null, HAND_OVER_TRY.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException | TimeoutException e) {
            LOG.info("[group {}] Failed to step down: {}", group, e.toString());
        }
    }

    private boolean isLedByAnother() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        return leader != null && !leader.equals(server.getId());
    }

    private static long millisUntil(long nanoTime) {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime - System.nanoTime());
    }

    /// Keeps the entry at `index`. To append to a follower that ends there, the leader needs that entry's term; without
    /// it Ratis asks for a snapshot instead, and the follower never catches up.
    @Override
    public void forgetUpTo(long index) {
        if (index > 0) {
            purge.request(index - 1);
        }
    }

    @Override
    public long neededByFollowers() {
        if (members.size() == 1) {
            return Long.MAX_VALUE;
        }
        long least = Long.MAX_VALUE;
        int known = 0;
        for (CommitInfoProto info : division.getCommitInfos()) {
            RaftPeerId peer = RaftPeerId.valueOf(info.getServer().getId());
            if (!peer.equals(server.getId())) {
                known++;
                least = Math.min(least, info.getCommitIndex());
            }
        }
        return known < members.size() - 1 ? -1 : least;
    }

    @Override
    public void setMembers(List<Integer> nodes, List<Integer> leaving) {
        members.set(nodes, leaving);
        stateMachine.setLeaving(members.isLeaving());
    }

    @Override
    public Voters voters() {
        return members.voters();
    }

    /// Ratis closes a segment only when it is full or the term changes.
    @Override
    public int roll() {
        return RaftSettings.SEGMENT_BYTES;
    }

    @Override
    public Optional<Position> positionAt(long index) {
        return Optional.ofNullable(division.getRaftLog().getTermIndex(index))
                .map(entry -> new Position(entry.getTerm(), entry.getIndex()));
    }

    @Override
    public Status status() {
        DivisionInfo info = division.getInfo();
        RaftLog log = division.getRaftLog();
        return new Status(
                leader(),
                info.getCurrentTerm(),
                log.getLastCommittedIndex(),
                info.getLastAppliedIndex(),
                lastIndex(log),
                members.followers(),
                leaderCommitIndex());
    }

    /// Ratis throws once the log is closed, which can happen at any time, and a stopped replica must still report.
    private static long lastIndex(RaftLog log) {
        try {
            return log.getNextIndex() - 1;
        } catch (IllegalStateException closed) {
            return log.getLastCommittedIndex();
        }
    }

    /// A new leader knows the group's commit index only once it has committed an entry of its own term.
    private long leaderCommitIndex() {
        DivisionInfo info = division.getInfo();
        if (info.isLeader()) {
            return info.isLeaderReady() ? division.getRaftLog().getLastCommittedIndex() : Status.UNKNOWN;
        }
        return info.getLeaderId() == null
                ? Status.UNKNOWN
                : leaderCommits.index(division.getMemberId().getGroupId(), info.getCurrentTerm());
    }

    @Override
    public void closeBroken(String reason) {
        LOG.error("[group {}] closing this node's replica: {}", group, reason);
        stateMachine.onClosing();
        shutdown.stopApplying();
        division.close();
    }

    GroupMembers members() {
        return members;
    }

    boolean isClosed() {
        return division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED;
    }

    /// Followers that have answered nothing for so long, or take no entry although some wait for them. Called by one
    /// thread.
    List<Integer> silentFollowers(Duration patience) {
        Set<Integer> silent = members.replicas().stream()
                .filter(replica -> replica.silentMillis() >= patience.toMillis())
                .map(GroupMembers.Replica::node)
                .collect(Collectors.toCollection(HashSet::new));
        silent.addAll(stuck.among(members.followers(), status().lastIndex(), System.nanoTime(), patience));
        return List.copyOf(silent);
    }

    private @Nullable RaftPeerId furthestFollower() {
        return members.followers().stream()
                .filter(Follower::reachable)
                .max(Comparator.comparingLong(Follower::matchIndex))
                .flatMap(follower -> members.voter(follower.node()))
                .orElse(null);
    }

    private RaftClientRequest.Builder request(ClientId client, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(calls.incrementAndGet())
                .setType(type);
    }

    /// Takes a reply or a failure, once.
    private interface Answer {
        void accept(@Nullable RaftClientReply reply, @Nullable Throwable failure);
    }

    private void submit(RaftClientRequest request, Answer answer) {
        AtomicBoolean answered = new AtomicBoolean();
        try {
            CompletableFuture<RaftClientReply> reply =
                    ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
            reply.whenComplete((value, failure) -> {
                if (answered.compareAndSet(false, true)) {
                    answer.accept(value, failure);
                }
            });
        } catch (IOException | RuntimeException e) {
            if (answered.compareAndSet(false, true)) {
                answer.accept(null, e);
            }
        }
    }

    private Proposed judge(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (failure == null && reply != null && reply.isSuccess()) {
            stuckTransfer.onAccepted();
            return Proposed.APPLIED;
        }
        Throwable cause = failure != null ? failure : reply == null ? null : reply.getException();
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        LOG.debug("[group {}] An entry was rejected: {}", group, String.valueOf(cause));
        if (cause instanceof LeaderSteppingDownException && stuckTransfer.onRejected(term(), System.nanoTime())) {
            Thread.ofVirtual().name("step down " + group).start(this::abortTransfer);
        }
        return cause instanceof NotLeaderException
                        || cause instanceof LeaderNotReadyException
                        || cause instanceof LeaderSteppingDownException
                ? Proposed.NOT_LEADER
                : Proposed.NOT_NOW;
    }
}
