package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// A node's assessment of itself. `/healthz`, `stationmaster status`, the gateway and its metrics all report this
/// one.
///
/// @param problems the most severe first; empty when the node is healthy
/// @param replicas one for each Raft group that the node is a member of
/// @param clock null from a node of an earlier release
/// @param certificate null without TLS, and from a node of an earlier release
public record NodeHealth(
        List<Finding> problems,
        List<Replica> replicas,
        @Nullable ClockOffsets clock,
        @Nullable CertificateExpiry certificate) {
    public NodeHealth {
        problems = List.copyOf(problems);
        replicas = List.copyOf(replicas);
    }

    public NodeHealth(List<Finding> problems, List<Replica> replicas) {
        this(problems, replicas, null, null);
    }

    /// Differences from the clock that a majority of the nodes agrees on; null while they are unknown.
    ///
    /// @param offsetMillis of the node's clock; positive if it is ahead
    /// @param groupTimeAheadMillis of the latest time among the node's Raft groups; 0 if none is ahead
    public record ClockOffsets(
            @Nullable Long offsetMillis, @Nullable Long groupTimeAheadMillis) {}

    /// One reason why a node is not healthy.
    ///
    /// @param kind one of the constants here, or the state of a [Replica]; later releases may add kinds
    /// @param text a clause about the node, such as "its disk is full"
    public record Finding(String kind, String text) {
        public static final String DISK_FULL = "disk-full";
        public static final String MEMORY_FULL = "memory-full";

        /// The stored messages have reached the configured limit, while the disk has room.
        public static final String DISK_LIMIT = "disk-limit";

        /// Users or schemas did not reach the nodes.
        public static final String METADATA = "metadata";

        /// A background thread hangs or fails repeatedly.
        public static final String WORKER = "worker";

        /// No majority agrees with the node's clock, or a Raft group's time is ahead.
        public static final String CLOCK = "clock";

        /// A certificate expires soon, or has expired.
        public static final String CERTIFICATE = "certificate";
    }

    /// One replica. Totals count since the node started.
    ///
    /// @param state one of the constants here; later releases may add states
    /// @param inSync whether it keeps up with the leader and so counts for the quorum; a damaged replica can
    /// @param lag committed entries that it has not applied; null while it does not know the leader's commit index
    /// @param damagedRecords records that are damaged and not repaired yet
    /// @param repairedRecords total of records that were restored from another replica
    /// @param lostMessages total of messages that were skipped because no replica has an intact copy
    /// @param snapshotBytes bytes received of the snapshot that it installs
    /// @param snapshotBytesTotal size of that snapshot; 0 while it is unknown
    /// @param diverged whether it is known to differ from others and is not in a majority; null from a node of
    ///     an earlier release
    /// @param divergedCopies directories on the node with its files from before a divergence was repaired; null
    ///     from a node of an earlier release
    public record Replica(
            String group,
            String state,
            boolean inSync,
            @Nullable Long lag,
            long damagedRecords,
            long repairedRecords,
            long lostMessages,
            long snapshotBytes,
            long snapshotBytesTotal,
            long snapshotsInstalled,
            @Nullable Boolean diverged,
            @Nullable List<String> divergedCopies) {
        public static final String IN_SYNC = "in-sync";
        public static final String BEHIND = "behind";
        public static final String NO_LEADER = "no-leader";
        public static final String DAMAGED = "damaged";
        public static final String SNAPSHOT = "installing-snapshot";
        public static final String STOPPED = "stopped";
        public static final String DIVERGED = "diverged";
        /// A write to its disk does not return.
        public static final String STALLED = "stalled";
        /// It may have lost entries that it acknowledged, and does not vote.
        public static final String RECOVERING = "recovering";

        /// For a replica that is not compared with others.
        public Replica(
                String group,
                String state,
                boolean inSync,
                @Nullable Long lag,
                long damagedRecords,
                long repairedRecords,
                long lostMessages,
                long snapshotBytes,
                long snapshotBytesTotal,
                long snapshotsInstalled) {
            this(
                    group,
                    state,
                    inSync,
                    lag,
                    damagedRecords,
                    repairedRecords,
                    lostMessages,
                    snapshotBytes,
                    snapshotBytesTotal,
                    snapshotsInstalled,
                    null,
                    null);
        }
    }

    /// The most severe problem; empty when the node is healthy.
    public Optional<String> reason() {
        return problems.stream().findFirst().map(Finding::text);
    }

    /// The most severe problem for which `/healthz` fails. A certificate is none: those of all nodes expire together,
    /// and a load balancer would stop using them all.
    public Optional<String> failure() {
        return problems.stream()
                .filter(problem -> !problem.kind().equals(Finding.CERTIFICATE))
                .findFirst()
                .map(Finding::text);
    }

    public boolean has(String kind) {
        return problems.stream().anyMatch(problem -> problem.kind().equals(kind));
    }

    public Optional<Replica> replica(String group) {
        return replicas.stream().filter(one -> one.group().equals(group)).findFirst();
    }

    /// The sum over all replicas.
    public long total(ToLongFunction<Replica> value) {
        return replicas.stream().mapToLong(value).sum();
    }
}
