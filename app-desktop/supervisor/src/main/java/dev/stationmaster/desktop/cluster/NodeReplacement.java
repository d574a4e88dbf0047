package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.scaling.ScaleClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the disk of a node in a running cluster, one node at a time: the node gets a new disk ID and empty
/// replicas, which the other nodes fill. Thread-safe; it blocks, so it must not run on the supervisor's loop.
final class NodeReplacement {
    /// The code of a node whose Raft log fails its checksums.
    static final String DAMAGED_LOG = "SM-RAFT-LOG-DAMAGED";

    private static final Logger LOG = LoggerFactory.getLogger(NodeReplacement.class);
    private static final int NAMES_MAX = 20;

    private final Supplier<ClusterPlan> currentPlan;
    private final NodeDisks disks;
    private final Nodes nodes;
    private final ReentrantLock lock = new ReentrantLock();

    /// The node processes.
    interface Nodes {
        Set<Integer> ready();

        /// The code with which the node refused its last start, `""` if it did not.
        String failureCode(int node);

        /// Returns when the process has ended.
        void stop(int node);

        /// Returns when the node is ready.
        void start(int node);
    }

    NodeReplacement(Supplier<ClusterPlan> currentPlan, NodeDisks disks, Nodes nodes) {
        this.currentPlan = currentPlan;
        this.disks = disks;
        this.nodes = nodes;
    }

    /// What [#replace] would do and lose.
    ///
    /// @throws ClusterException if it would refuse
    String describe(int node) {
        requireQuorum(node);
        String restart = "Node " + node + " restarts with a new disk ID and copies its replicas from the other nodes. ";
        if (disks.storage().hasSingleReplicaFiles(node)) {
            return restart + "Its single-replica stations and streams are kept.";
        }
        String lost = "The files of its single-replica stations and streams are missing. They restart empty, without"
                + " consumers";
        return restart
                + singleReplicaNames(node)
                        .map(names -> names.isEmpty()
                                ? "It has no single-replica stations or streams, so nothing is lost."
                                : lost + ": " + abbreviate(names) + ".")
                        .orElse(lost + "; the other nodes did not report their names.");
    }

    /// Returns when the node is ready; it may still be catching up.
    void replace(int node) {
        lock.lock();
        try {
            requireQuorum(node);
            String before = disks.ids().get(node - 1);
            disks.recordNewIds(List.of(node));
            LOG.warn(
                    "node-{}: replacing disk {} with {}",
                    node,
                    before,
                    disks.ids().get(node - 1));
            nodes.stop(node);
            disks.change(storage -> storage.replace(node));
            nodes.start(node);
        } finally {
            lock.unlock();
        }
    }

    /// Replaces the node if its Raft log is damaged and the others have a quorum. That loses nothing: they have all
    /// acknowledged entries, and its single-replica streams are kept.
    void maybeRejoin(int node) {
        lock.lock();
        try {
            if (nodes.failureCode(node).equals(DAMAGED_LOG)
                    && groupsWithoutQuorum(node).isEmpty()) {
                replace(node);
            }
        } finally {
            lock.unlock();
        }
    }

    /// Calls [#maybeRejoin] for each node, unless a replacement is in progress.
    void rejoinDamagedNodes() {
        if (!lock.tryLock()) {
            return;
        }
        try {
            disks.nodes().forEach(this::maybeRejoin);
        } catch (ClusterException failure) {
            LOG.warn("A node with a damaged Raft log failed to rejoin: {}", failure.text());
        } finally {
            lock.unlock();
        }
    }

    private List<String> groupsWithoutQuorum(int node) {
        return disks.storage().groupsWithoutQuorum(node, nodes.ready());
    }

    private void requireQuorum(int node) {
        List<String> groups = groupsWithoutQuorum(node);
        if (groups.isEmpty()) {
            return;
        }
        String why = disks.nodes().size() == 1
                ? "it is the only node. If its disk is lost"
                : "without it, these Raft groups have no quorum: " + String.join(", ", groups)
                        + ". Start the other nodes, or wait until a replaced one has caught up. If their disks are"
                        + " lost too";
        throw ClusterException.failed(
                "SM-NO-QUORUM",
                "node " + node + " cannot be replaced: " + why
                        + ", run `stationmaster down` and `stationmaster recover`");
    }

    /// Empty if no other node answers.
    private Optional<List<String>> singleReplicaNames(int node) {
        for (int other : nodes.ready()) {
            if (other != node) {
                try {
                    return Optional.of(onlyOn(node, inventoryOf(other)));
                } catch (Refusal failure) {
                    LOG.info("Failed to list the stations of node-{}: {}", other, failure.text());
                }
            }
        }
        return Optional.empty();
    }

    private Inventory inventoryOf(int asked) {
        ClusterPlan plan = currentPlan.get();
        BrokerProbe probe = BrokerProbe.ofNode(plan, asked);
        Secrets secrets = plan.secrets();
        return new ScaleClient((subject, body) ->
                        probe.request(secrets.internalUser(), secrets.internalPassword(), subject, body))
                .inventory();
    }

    /// What has a partition whose only replica is on the node, such as `bucket prices`.
    static List<String> onlyOn(int node, Inventory inventory) {
        return inventory.items().stream()
                .filter(item -> item.station().partitions().stream()
                        .anyMatch(partition -> partition.group().equals("r1-" + node)))
                .map(Inventory.Item::describe)
                .toList();
    }

    private static String abbreviate(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() <= NAMES_MAX ? first : first + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
