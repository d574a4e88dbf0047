package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.CertificateExpiry;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Finding;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.group.ClockHealth;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.group.RepairStatus;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assesses the health of this node. Thread-safe.
///
/// Lag is measured between assessments (see [SyncTracker]), so [#assess] must be called every [#INTERVAL] even if
/// nobody asks for the result, unless the node is idle.
public final class HealthMonitor {
    public static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

    /// Kinds of problems, the most severe first.
    private static final List<String> SEVERITY = List.of(
            Finding.DISK_FULL,
            Finding.DISK_LIMIT,
            Replica.STALLED,
            Replica.DIVERGED,
            Replica.SNAPSHOT,
            Replica.STOPPED,
            Replica.RECOVERING,
            Replica.NO_LEADER,
            Finding.MEMORY_FULL,
            Replica.DAMAGED,
            Replica.BEHIND,
            Finding.CLOCK,
            Finding.METADATA,
            Finding.WORKER,
            Finding.CERTIFICATE);

    private final int node;
    private final GroupHost groups;
    private final Supplier<Stream<Finding>> otherProblems;
    private final Supplier<Optional<CertificateExpiry>> certificate;
    private final Ticker ticker;
    private final LocalFaultDetector faults;

    /// Guarded by `this`.
    private final Map<GroupId, SyncTracker> trackers = new HashMap<>();

    /// @param otherProblems those that concern neither a replica nor the disk
    public HealthMonitor(int node, GroupHost groups, Supplier<Stream<Finding>> otherProblems, Ticker ticker) {
        this(node, groups, otherProblems, Optional::empty, ticker);
    }

    /// For a node that may use TLS.
    public HealthMonitor(
            int node,
            GroupHost groups,
            Supplier<Stream<Finding>> otherProblems,
            Supplier<Optional<CertificateExpiry>> certificate,
            Ticker ticker) {
        this.certificate = certificate;
        this.node = node;
        this.groups = groups;
        this.otherProblems = otherProblems;
        this.ticker = ticker;
        this.faults = new LocalFaultDetector(node, groups, ticker);
    }

    /// Starts the periodic assessments. A problem, or a replica that lags, keeps the node from becoming idle.
    public Worker start(IdleDetector idle, Consumer<NodeHealth> onAssessed) {
        faults.serve();
        Runnable turn = () -> {
            NodeHealth health = assess();
            faults.observe(health);
            if (health.reason().isPresent() || !health.replicas().stream().allMatch(HealthMonitor::isCaughtUp)) {
                idle.onActivity();
            }
            onAssessed.accept(health);
        };
        return Worker.paced("health monitor", Duration.ZERO, () -> idle.pause(INTERVAL, IDLE_INTERVAL), turn)
                .start();
    }

    private static boolean isCaughtUp(Replica replica) {
        return replica.state().equals(Replica.IN_SYNC) && Objects.equals(replica.lag(), 0L);
    }

    public NodeHealth assess() {
        return assess(groups.status());
    }

    /// @param held the current result of [GroupHost#status]
    NodeHealth assess(List<GroupStatus> held) {
        Map<GroupId, GroupStatus> statuses = new HashMap<>();
        held.forEach(status -> statuses.put(status.group(), status));
        List<Finding> problems = new ArrayList<>();
        List<Replica> replicas = new ArrayList<>();
        for (GroupId group : groups.groups()) {
            if (groups.members(group).contains(node)) {
                GroupStatus status = statuses.get(group);
                Replica replica = replica(group, status);
                replicas.add(replica);
                // Nothing depends on a joining replica yet.
                if (!replica.state().equals(Replica.IN_SYNC) && !groups.isJoining(group)) {
                    problems.add(new Finding(replica.state(), describe(replica, status)));
                }
            }
        }
        if (groups.isAtDiskLimit()) {
            problems.add(new Finding(Finding.DISK_LIMIT, "its disk limit is reached, so it rejects new messages"));
        } else if (groups.isDiskFull(node)) {
            problems.add(new Finding(Finding.DISK_FULL, "its disk is full, so it rejects new messages"));
        }
        ClockHealth clock = groups.clockHealth();
        problems.addAll(clock.problems());
        otherProblems.get().forEach(problems::add);
        Optional<CertificateExpiry> expiry = certificate.get();
        expiry.flatMap(known -> known.problem(WallClock.system().now()))
                .ifPresent(text -> problems.add(new Finding(Finding.CERTIFICATE, text)));
        problems.sort(Comparator.comparingInt(problem -> SEVERITY.indexOf(problem.kind())));
        return new NodeHealth(problems, replicas, clock.offsets(), expiry.orElse(null));
    }

    /// See [LocalFaultDetector]; empty before [#start].
    Optional<String> localFault() {
        return faults.localFault();
    }

    /// What is wrong with this node's replica of one group; empty when it is in sync.
    Optional<String> problemOf(GroupId group) {
        GroupStatus status = groups.status().stream()
                .filter(each -> each.group().equals(group))
                .findFirst()
                .orElse(null);
        Replica replica = replica(group, status);
        return replica.state().equals(Replica.IN_SYNC) ? Optional.empty() : Optional.of(describe(replica, status));
    }

    /// This monitor for its own groups. Those of other accounts have one replica, so a new monitor needs no history.
    HealthMonitor forGroups(GroupHost host) {
        return host.equals(groups) ? this : new HealthMonitor(node, host, Stream::empty, ticker);
    }

    /// @param status null while the replica is not open
    private synchronized Replica replica(GroupId group, @Nullable GroupStatus status) {
        SyncTracker tracker = trackers.computeIfAbsent(group, _ -> new SyncTracker());
        RepairStatus repair = status == null ? RepairStatus.NONE : status.repair();
        Long lag = status == null || status.leaderCommitIndex() == ReplicatedLog.Status.UNKNOWN
                ? null
                : (Long) Math.max(0, status.leaderCommitIndex() - status.appliedIndex());
        LogProblem.Kind log = status == null
                ? null
                : status.logProblem().map(LogProblem::kind).orElse(null);
        long damaged = repair.damagedRecords() + (log == LogProblem.Kind.DAMAGED ? 1 : 0);
        boolean inSync = false;
        String state;
        if (status == null || repair.needsSnapshot() || !status.broken().isEmpty()) {
            tracker.reset();
            state = repair.needsSnapshot() ? Replica.SNAPSHOT : Replica.STOPPED;
        } else if (log == LogProblem.Kind.STALLED || log == LogProblem.Kind.RECOVERING) {
            tracker.reset();
            state = log == LogProblem.Kind.STALLED ? Replica.STALLED : Replica.RECOVERING;
        } else {
            inSync = lag == null
                    ? tracker.observeNoLeader(ticker.nanos())
                    : tracker.observe(status.leaderCommitIndex(), status.appliedIndex(), ticker.nanos());
            if (!repair.divergence().isEmpty()) {
                state = Replica.DIVERGED;
            } else if (inSync) {
                state = damaged > 0 ? Replica.DAMAGED : Replica.IN_SYNC;
            } else {
                state = lag == null ? Replica.NO_LEADER : Replica.BEHIND;
            }
        }
        return new Replica(
                group.name(),
                state,
                inSync,
                lag,
                damaged,
                repair.repairedRecords(),
                repair.lostMessages(),
                repair.snapshotBytes(),
                repair.snapshotBytesTotal(),
                repair.snapshotsInstalled(),
                !repair.divergence().isEmpty(),
                repair.divergedCopies());
    }

    private static String describe(Replica replica, @Nullable GroupStatus status) {
        String subject = "its replica of group " + replica.group();
        if (status == null) {
            return subject + " is not open";
        }
        return switch (replica.state()) {
            case Replica.STOPPED -> subject + " stopped: " + status.broken();
            case Replica.SNAPSHOT -> subject + snapshot(status.repair());
            case Replica.DIVERGED -> subject + " " + status.repair().divergence();
            case Replica.STALLED, Replica.RECOVERING, Replica.DAMAGED ->
                subject + " "
                        + status.logProblem()
                                .map(LogProblem::text)
                                .orElse("has " + count(replica.damagedRecords(), "damaged record", "damaged records"));
            case Replica.NO_LEADER ->
                status.group().equals(GroupId.META)
                        // The wording of nats-server.
                        ? "JetStream has not established contact with a meta leader"
                        : "group " + replica.group() + " has no leader";
            default ->
                subject + " is " + count(status.leaderCommitIndex() - status.appliedIndex(), "entry", "entries")
                        + " behind the leader";
        };
    }

    private static String snapshot(RepairStatus repair) {
        return repair.snapshotBytesTotal() == 0
                ? " is waiting for a snapshot: " + repair.snapshotReason()
                : " is installing a snapshot ("
                        + String.format(
                                Locale.ROOT, "%,d of %,d bytes", repair.snapshotBytes(), repair.snapshotBytesTotal())
                        + ")";
    }

    private static String count(long count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }
}
