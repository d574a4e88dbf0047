package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.simulation.RaftMessage.Append;
import dev.stationmaster.engine.simulation.RaftMessage.AppendResult;
import dev.stationmaster.engine.simulation.RaftMessage.RequestVote;
import dev.stationmaster.engine.simulation.RaftMessage.TimeoutNow;
import dev.stationmaster.engine.simulation.RaftMessage.VoteGranted;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A small Raft in place of Ratis: elections, replication, ReadIndex, leadership transfer and log compaction, over the
/// simulated network. Stale leaders and overwritten entries arise as they do in Raft.
final class SimulatedLog implements ReplicatedLog {
    private static final long HEARTBEAT_NANOS = 100 * Timeline.MILLISECOND;

    /// Longer than an election takes, so that two nodes can believe that they lead.
    private static final long STEP_DOWN_NANOS = 1200 * Timeline.MILLISECOND;

    private static final int ENTRIES_PER_APPEND = 32;

    /// Below the bound of the loop's queue, which would block the only thread.
    private static final long UNAPPLIED_BYTES_MAX = 8 << 20;

    private final Host process;
    private final Timeline timeline;
    private final RaftStore store;
    private final LogReplica replica;
    private final int commitQuorum;
    private final Set<Integer> votes = new HashSet<>();
    private final List<Runnable> afterFlush = new ArrayList<>();

    // Empty unless this node leads.
    private final List<Peer> followers = new ArrayList<>();
    private final Map<Long, Consumer<Proposed>> proposals = new TreeMap<>();
    private final ArrayDeque<Read> reads = new ArrayDeque<>();

    private int leader;
    private boolean ready;
    private boolean closed;
    private long round;
    private long commitIndex;
    private long handedIndex;
    private long leastCommit = -1;
    private long unappliedBytes;
    private long electionAt;

    private record Read(long round, Consumer<Boolean> answer) {}

    private static final class Peer {
        int node;
        long nextIndex;
        long matchIndex = -1;
        long commitIndex = -1;
        long round;
        long heardAt;
    }

    /// The process that runs a replica's log.
    interface Host {
        GroupId group();

        int node();

        List<Integer> peers();

        void after(long delayNanos, Runnable task);

        void sendRaft(int to, RaftMessage message);

        void onElected(long term);

        void onBehindLogStart(long index);

        void onEntryDone(Position position);

        boolean refusesProposal();
    }

    SimulatedLog(Host process, Timeline timeline, RaftStore store, LogReplica replica, int commitQuorum) {
        this.process = process;
        this.timeline = timeline;
        this.store = store;
        this.replica = replica;
        this.commitQuorum = commitQuorum;
        store.continueFrom(replica.durablePosition());
        commitIndex = replica.durablePosition().index();
        handedIndex = commitIndex;
        postponeElection();
        process.after(timeline.millis(0, 100), this::tick);
    }

    private void tick() {
        if (closed) {
            return;
        }
        process.after(HEARTBEAT_NANOS, this::tick);
        if (!isLeader()) {
            if (timeline.now() >= electionAt) {
                campaign();
            }
        } else if (isMajority(followers.stream().filter(this::isReachable).count() + 1)) {
            followers.forEach(this::replicate);
        } else {
            follow(0);
        }
    }

    void receive(int from, RaftMessage message) {
        if (closed) {
            return;
        }
        if (message.term() > store.term) {
            store.term = message.term();
            store.votedFor = 0;
            follow(0);
        }
        if (message.term() < store.term) {
            if (message instanceof Append) {
                process.sendRaft(from, new AppendResult(store.term, 0, false, store.lastIndex(), commitIndex));
            }
            return;
        }
        switch (message) {
            case RequestVote request -> onRequestVote(from, request.last());
            case VoteGranted _ -> onVote(from);
            case Append append -> onAppend(from, append);
            case AppendResult result ->
                List.copyOf(followers).stream()
                        .filter(peer -> peer.node == from)
                        .forEach(peer -> onResult(peer, result));
            case TimeoutNow _ -> campaign();
        }
    }

    // Elections.

    /// Starts an election, as a node does whose timeout has passed.
    void campaign() {
        store.term++;
        store.votedFor = process.node();
        follow(0);
        postponeElection();
        votes.add(process.node());
        Position last = new Position(store.termAt(store.lastIndex()), store.lastIndex());
        process.peers().forEach(peer -> process.sendRaft(peer, new RequestVote(store.term, last)));
        if (isMajority(1)) {
            lead();
        }
    }

    private void postponeElection() {
        electionAt = timeline.now() + timeline.millis(300, 600);
    }

    private void onRequestVote(int candidate, Position last) {
        long ownTerm = store.termAt(store.lastIndex());
        boolean upToDate = last.term() > ownTerm || (last.term() == ownTerm && last.index() >= store.lastIndex());
        if (upToDate && (store.votedFor == 0 || store.votedFor == candidate)) {
            store.votedFor = candidate;
            postponeElection();
            process.sendRaft(candidate, new VoteGranted(store.term));
        }
    }

    private void onVote(int from) {
        if (!votes.isEmpty() && votes.add(from) && isMajority(votes.size())) {
            lead();
        }
    }

    private void lead() {
        follow(process.node());
        process.onElected(store.term);
        for (int node : process.peers()) {
            Peer peer = new Peer();
            peer.node = node;
            peer.nextIndex = store.lastIndex() + 1;
            peer.heardAt = timeline.now();
            followers.add(peer);
        }
        appendAsLeader(null, Payloads.NONE);
    }

    private void follow(int node) {
        votes.clear();
        if (isLeader()) {
            ready = false;
            followers.clear();
            postponeElection();
            replica.onLeaderLost();
        }
        if (leader != node) {
            leader = node;
            replica.onLeaderChanged(node, store.term);
        }
        proposals.values().forEach(done -> done.accept(Proposed.NOT_LEADER));
        proposals.clear();
        reads.forEach(read -> read.answer.accept(false));
        reads.clear();
    }

    // The follower.

    private void onAppend(int from, Append append) {
        follow(from);
        postponeElection();
        long index = append.previous().index();
        if (index > commitIndex && store.termAt(index) != append.previous().term()) {
            long retryFrom = index > store.lastIndex() ? store.lastIndex() : commitIndex;
            process.sendRaft(from, new AppendResult(store.term, append.round(), false, retryFrom, commitIndex));
            if (append.compacted()) {
                process.onBehindLogStart(index);
            }
            return;
        }
        for (RaftStore.Entry entry : append.entries()) {
            if (++index > commitIndex && store.termAt(index) != entry.term()) {
                if (index <= store.lastIndex()) {
                    timeline.count(FaultKind.LOG_ENTRIES_OVERWRITTEN);
                    store.truncateFrom(index);
                }
                store.append(entry);
            }
        }
        leastCommit = append.leastCommit();
        commit(Math.min(append.commit(), index));
        AppendResult result = new AppendResult(store.term, append.round(), true, index, commitIndex);
        whenFlushed(() -> {
            if (store.term == result.term()) {
                process.sendRaft(from, result);
            }
        });
    }

    private void whenFlushed(Runnable then) {
        if (afterFlush.isEmpty() && store.flushedIndex() == store.lastIndex()) {
            then.run();
            return;
        }
        afterFlush.add(then);
        if (afterFlush.size() == 1) {
            process.after(timeline.millis(1, timeline.oneIn(20) ? 100 : 8), () -> {
                store.flush();
                List<Runnable> due = List.copyOf(afterFlush);
                afterFlush.clear();
                due.forEach(Runnable::run);
            });
        }
    }

    // The leader.

    @Override
    public void propose(Proposal entry) {
        if (!isLeader()) {
            entry.done().accept(Proposed.NOT_LEADER);
        } else if (process.refusesProposal()) {
            entry.done().accept(Proposed.NOT_NOW);
        } else {
            proposals.put(store.lastIndex() + 1, entry.done());
            appendAsLeader(entry.header(), Payloads.of(entry.payload().toBytes()));
        }
    }

    private void appendAsLeader(byte[] header, Payloads payload) {
        store.append(new RaftStore.Entry(store.term, header, payload));
        followers.forEach(this::replicate);
        whenFlushed(this::advanceCommit);
    }

    private void replicate(Peer peer) {
        long previous = Math.max(peer.nextIndex - 1, store.base().index());
        List<RaftStore.Entry> entries = store.from(previous + 1, ENTRIES_PER_APPEND);
        peer.nextIndex = previous + 1 + entries.size();
        Position position = new Position(store.termAt(previous), previous);
        boolean compacted = previous == store.base().index();
        process.sendRaft(
                peer.node, new Append(store.term, round, position, compacted, entries, commitIndex, leastCommit));
    }

    private void onResult(Peer peer, AppendResult result) {
        peer.heardAt = timeline.now();
        peer.round = Math.max(peer.round, result.round());
        peer.commitIndex = result.commit();
        if (result.accepted()) {
            peer.matchIndex = Math.max(peer.matchIndex, result.index());
            advanceCommit();
            if (peer.nextIndex <= store.lastIndex()) {
                replicate(peer);
            }
        } else {
            // The next heartbeat or entry continues from there.
            peer.nextIndex = Math.min(peer.nextIndex, Math.max(peer.matchIndex, result.index()) + 1);
        }
        while (!reads.isEmpty() && isConfirmed(reads.peek().round)) {
            reads.remove().answer.accept(true);
        }
    }

    private boolean isConfirmed(long wanted) {
        return isMajority(
                followers.stream().filter(peer -> peer.round >= wanted).count() + 1);
    }

    private void advanceCommit() {
        if (!isLeader()) {
            return;
        }
        long[] matches = new long[followers.size() + 1];
        matches[followers.size()] = store.flushedIndex();
        leastCommit = commitIndex;
        for (int i = 0; i < followers.size(); i++) {
            matches[i] = followers.get(i).matchIndex;
            leastCommit = Math.min(leastCommit, followers.get(i).commitIndex);
        }
        Arrays.sort(matches);
        long index = Math.min(store.flushedIndex(), matches[matches.length - commitQuorum]);
        if (store.termAt(index) == store.term) {
            commit(index);
        }
    }

    private void commit(long index) {
        commitIndex = Math.max(commitIndex, index);
        while (handedIndex < commitIndex && unappliedBytes < UNAPPLIED_BYTES_MAX) {
            RaftStore.Entry entry = store.get(++handedIndex);
            Position position = new Position(entry.term(), handedIndex);
            if (entry.header() != null) {
                handOver(position, entry, proposals.remove(handedIndex));
            } else {
                replica.onIndex(position);
                if (isLeader() && entry.term() == store.term) {
                    ready = true;
                    replica.onLeaderReady(store.term);
                }
            }
        }
    }

    private void handOver(Position position, RaftStore.Entry entry, Consumer<Proposed> done) {
        unappliedBytes += entry.payload().length();
        replica.onEntry(position, ByteBuffer.wrap(entry.header()), entry.payload(), () -> {
            unappliedBytes -= entry.payload().length();
            process.onEntryDone(position);
            if (done != null) {
                done.accept(Proposed.APPLIED);
            }
        });
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> answer) {
        if (!ready) {
            answer.accept(false);
            return;
        }
        reads.add(new Read(++round, answer));
        followers.forEach(this::replicate);
    }

    /// Does not wait for the election.
    @Override
    public boolean transferLeadership(int node, long timeoutMillis) {
        followers.stream()
                .filter(peer -> node == 0 || peer.node == node)
                .filter(this::isReachable)
                .max(Comparator.comparingLong(peer -> peer.matchIndex))
                .ifPresent(peer -> {
                    process.sendRaft(peer.node, new TimeoutNow(store.term));
                    follow(0);
                });
        return !isLeader();
    }

    private boolean isReachable(Peer peer) {
        return timeline.now() - peer.heardAt < STEP_DOWN_NANOS;
    }

    private boolean isMajority(long count) {
        return 2 * count > process.peers().size() + 1;
    }

    private boolean isLeader() {
        return leader == process.node();
    }

    @Override
    public GroupId group() {
        return process.group();
    }

    @Override
    public int leader() {
        return leader;
    }

    @Override
    public long term() {
        return store.term;
    }

    @Override
    public boolean isLeaderReady() {
        return ready;
    }

    @Override
    public void forgetUpTo(long index) {
        store.forgetUpTo(index);
    }

    @Override
    public long neededByFollowers() {
        return leastCommit;
    }

    @Override
    public Status status() {
        List<Follower> others = followers.stream()
                .map(peer -> new Follower(peer.node, peer.matchIndex, isReachable(peer)))
                .toList();
        return new Status(
                leader, store.term, commitIndex, replica.appliedPosition().index(), store.lastIndex(), others);
    }

    @Override
    public void closeBroken(String reason) {
        follow(0);
        closed = true;
    }
}
