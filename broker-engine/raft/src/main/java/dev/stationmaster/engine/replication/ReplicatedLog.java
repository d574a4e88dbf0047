package dev.stationmaster.engine.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// This node's replica of one group's log. Thread-safe.
///
/// An entry is a header and a payload, apart: what says what to do, and the bytes of messages. A log may store them in
/// different places; now both are in the Raft log.
public interface ReplicatedLog {
    /// What header and payload of one entry may have together, in bytes.
    int ENTRY_BYTES_MAX = 704 * 1024;

    /// How long after a successful call of [#confirmLeadership] began no other node serves as leader.
    long LEASE_NANOS = 50_000_000L;

    GroupId group();

    /// Submits an entry. Called from one thread; entries are appended in the order of calls. May wait a little for
    /// Raft's own lock.
    void propose(Proposal entry);

    /// Submits entries in order, as [#propose] does each; a log that flushes by itself does it once for all of them.
    default void propose(List<Proposal> entries) {
        entries.forEach(this::propose);
    }

    /// How many large entries may be proposed and not yet applied.
    default int entriesInFlightMax() {
        return 8;
    }

    /// Proves that this node still leads: reports true, on any thread, if it holds a lease of [#LEASE_NANOS].
    void confirmLeadership(Consumer<Boolean> answer);

    /// Node that leads as far as this replica knows, 0 for none.
    int leader();

    long term();

    /// Whether this node leads and has applied what was committed before its term.
    boolean isLeaderReady();

    /// The link to a node has broken, as it does when the node's process ends. Does not block.
    default void onLinkDown(int node) {}

    /// Hands leadership to the follower that is furthest, or to `node` unless 0. Returns when it is done or failed.
    ///
    /// @return whether another node leads now; an election may have made it a third one
    boolean transferLeadership(int node, long timeoutMillis);

    /// Entries up to here are in a durable checkpoint, and the log may forget them.
    void forgetUpTo(long index);

    /// Ends the file that holds the newest entries, so that [#forgetUpTo] can delete it. Called on the leader, which
    /// then proposes the returned number of bytes and one more entry: that ends the file on every replica.
    default int roll() {
        return 0;
    }

    /// Highest index that every other replica is known to have committed: what follows is needed still. -1 while one of
    /// them is unknown, [Long#MAX_VALUE] in a group of one.
    long neededByFollowers();

    /// Where the replicas are; empty followers unless this node leads.
    Status status();

    /// The position of the entry at an index; empty if the log does not have it. May block.
    default Optional<LogReplica.Position> positionAt(long index) {
        return Optional.empty();
    }

    /// Sets the members that the group's leader works towards, one Raft configuration change at a time.
    ///
    /// @param leaving nodes that the leader removes once all members are voters
    default void setMembers(List<Integer> members, List<Integer> leaving) {}

    /// The latest Raft configuration of this replica.
    default Voters voters() {
        return new Voters(List.of(leader()), true);
    }

    /// @param nodes ascending
    /// @param applied whether this replica has applied the configuration, and knows of no change in progress
    record Voters(List<Integer> nodes, boolean applied) {}

    /// The most severe problem of this replica. Does not block.
    default Optional<LogProblem> problem() {
        return Optional.empty();
    }

    /// Closes this replica alone, because its state cannot go on.
    void closeBroken(String reason);

    /// An entry to be.
    ///
    /// @param lasting false where nothing in it must outlive a power cut: it may be committed unflushed
    /// @param done called once, on any thread: after it was applied here, or when that is not known to happen
    record Proposal(byte[] header, Payloads payload, boolean lasting, Consumer<Proposed> done) {
        /// @throws IllegalArgumentException when it is longer than [#ENTRY_BYTES_MAX]
        public Proposal {
            int length = header.length + payload.length();
            if (length > ENTRY_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "entry of " + length + " bytes exceeds the limit of " + ENTRY_BYTES_MAX);
            }
        }
    }

    /// What became of a proposal.
    enum Proposed {
        APPLIED,
        /// This node does not lead; the entry may still be committed by the next leader.
        NOT_LEADER,
        /// Too much is under way, or the log is closing.
        NOT_NOW
    }

    /// @param matchIndex highest entry known to be on that node
    /// @param silentMillis since its last response, -1 when unknown
    record Follower(int node, long matchIndex, boolean reachable, long silentMillis) {
        public Follower(int node, long matchIndex, boolean reachable) {
            this(node, matchIndex, reachable, -1);
        }
    }

    /// @param lastIndex last entry in this replica's log
    /// @param leaderCommitIndex the leader's commit index as this replica last heard it, or [#UNKNOWN]. A
    /// follower's own `commitIndex` never exceeds what it has, so it cannot show that the follower is behind.
    record Status(
            int leader,
            long term,
            long commitIndex,
            long appliedIndex,
            long lastIndex,
            List<Follower> followers,
            long leaderCommitIndex) {
        public static final long UNKNOWN = Long.MIN_VALUE;

        /// For a log whose own commit index is the leader's.
        public Status(
                int leader, long term, long commitIndex, long appliedIndex, long lastIndex, List<Follower> followers) {
            this(leader, term, commitIndex, appliedIndex, lastIndex, followers, leader == 0 ? UNKNOWN : commitIndex);
        }
    }
}
