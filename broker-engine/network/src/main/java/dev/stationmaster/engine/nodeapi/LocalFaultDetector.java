package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Tells a lasting fault of this node from one of the cluster, for the readiness probe. Thread-safe.
///
/// A node's own state cannot tell them apart: shared storage stalls on all nodes at once, and a lost quorum leaves all
/// without a leader. So a fault is local only while another member of the Raft group confirms that all its replicas
/// are in sync, which leaves that node in service. A healthy cluster sends nothing.
final class LocalFaultDetector {
    /// Longer than an election, or a burst that a follower needs time to apply.
    static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    static final Duration CONFIRMATION_EXPIRY = Duration.ofSeconds(3);

    private static final String METHOD = "all-replicas-in-sync";
    private static final byte[] YES = {1};
    private static final byte[] NO = {0};

    private final int node;
    private final GroupHost groups;
    private final Ticker ticker;

    /// The last call to each node. Confined to the thread of [#observe].
    private final Map<Integer, CompletableFuture<?>> calls = new HashMap<>();

    private volatile boolean isInSync;
    private volatile @Nullable Fault fault;
    private volatile @Nullable Long confirmedNanos;

    private record Fault(Replica replica, long sinceNanos) {}

    LocalFaultDetector(int node, GroupHost groups, Ticker ticker) {
        this.node = node;
        this.groups = groups;
        this.ticker = ticker;
    }

    /// Responds to other nodes from now on.
    void serve() {
        groups.peers().register(METHOD, (_, _) -> CompletableFuture.completedFuture(isInSync ? YES : NO));
    }

    /// Takes each periodic assessment, on one thread.
    void observe(NodeHealth health) {
        isInSync = !health.replicas().isEmpty() && health.replicas().stream().allMatch(Replica::inSync);
        long nowNanos = ticker.nanos();
        Fault previous = fault;
        long sinceNanos = previous == null ? nowNanos : previous.sinceNanos();
        Fault current = health.replicas().stream()
                .filter(this::weakensQuorum)
                .findFirst()
                .map(replica -> new Fault(replica, sinceNanos))
                .orElse(null);
        fault = current;
        if (nowNanos - sinceNanos < GRACE_PERIOD.toNanos()) {
            confirmedNanos = null;
        } else if (current != null) {
            groups.members(new GroupId(current.replica().group())).stream()
                    .filter(peer -> peer != node)
                    .forEach(this::ask);
        }
    }

    private boolean weakensQuorum(Replica replica) {
        GroupId group = new GroupId(replica.group());
        return !replica.inSync() && groups.members(group).size() > 1 && !groups.isJoining(group);
    }

    /// A call that fails, as to a node that is down or runs an earlier release, confirms nothing.
    private void ask(int peer) {
        CompletableFuture<?> last = calls.get(peer);
        if (last == null || last.isDone()) {
            calls.put(peer, groups.peers().call(peer, METHOD, new byte[0]).thenAccept(reply -> {
                if (Arrays.equals(reply, YES)) {
                    confirmedNanos = ticker.nanos();
                }
            }));
        }
    }

    /// A clause about the node; empty unless it has a local fault.
    Optional<String> localFault() {
        Fault current = fault;
        Long confirmed = confirmedNanos;
        if (current == null || confirmed == null || ticker.nanos() - confirmed > CONFIRMATION_EXPIRY.toNanos()) {
            return Optional.empty();
        }
        return Optional.of("its replica of group " + current.replica().group() + " is out of sync ("
                + current.replica().state() + "), while another node has all its replicas in sync");
    }
}
