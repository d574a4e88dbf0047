package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.boot.QuorumRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// Recovery of a stopped cluster from a lost quorum. Holds the lock of the data directory until it is closed.
public final class ClusterRecovery implements AutoCloseable {
    private final DataDirectory data;
    private final DataLock lock;
    private final NodeDisks disks;
    private final QuorumRecovery plan;

    private ClusterRecovery(DataDirectory data, DataLock lock, NodeDisks disks, QuorumRecovery plan) {
        this.data = data;
        this.lock = lock;
        this.disks = disks;
        this.plan = plan;
    }

    /// Reads what the nodes still have.
    ///
    /// @param from the node to prefer where a group has lost its quorum; empty for the most recent replica
    /// @throws ClusterException if there is no cluster, it runs, or `from` has no data
    public static ClusterRecovery plan(DataDirectory data, OptionalInt from) {
        data.requireClaimable();
        Secrets secrets = JsonFile.read(data.secretsFile(), Secrets.class).orElseThrow(() -> noCluster(data));
        data.create();
        DataLock lock = DataLock.take(data);
        try {
            ClusterIdentity identity = ClusterIdentity.load(data).orElseThrow(() -> noCluster(data));
            if (from.isPresent() && (from.getAsInt() < 1 || from.getAsInt() > identity.nodes())) {
                throw ClusterException.wrongUsage(
                        "--from must be between 1 and " + identity.nodes() + ", got " + from.getAsInt());
            }
            LeftOvers.end(data, Programs.STANDARD);
            NodeDisks disks = new NodeDisks(data, identity, secrets);
            QuorumRecovery plan = QuorumRecovery.plan(disks.storage(), from.orElse(0));
            QuorumRecovery.GroupPlan meta = plan.groups().getFirst();
            if (from.isPresent() && !meta.isComplete() && meta.source() != from.getAsInt()) {
                throw ClusterException.failed(
                        "SM-DATA", "node " + from.getAsInt() + " has no usable replica of the meta group; omit --from");
            }
            return new ClusterRecovery(data, lock, disks, plan);
        } catch (RuntimeException failure) {
            lock.close();
            throw failure;
        }
    }

    /// What each group continues from and what may be lost, a sentence or two in each line.
    public List<String> describe() {
        return describe(plan);
    }

    static List<String> describe(QuorumRecovery plan) {
        if (plan.losesEverything()) {
            return List.of("No node has a usable replica of the meta group. All stations, streams and messages are"
                    + " lost, and the cluster starts empty. Users and schemas are kept.");
        }
        List<String> lines =
                plan.groups().stream().map(ClusterRecovery::describe).collect(Collectors.toCollection(ArrayList::new));
        for (int node : plan.nodesWithoutSingleReplicas()) {
            lines.add("Node " + node + ": its single-replica stations and streams are lost and restart empty.");
        }
        return lines;
    }

    /// Logs the recovery and prepares the node directories for the next `up`.
    public void apply() {
        List<String> before = disks.ids();
        log("recovery started by " + System.getProperty("user.name"), describe());
        disks.recordNewIds(disks.nodes());
        disks.change(plan::apply);
        log("recovery finished", List.of("Disk IDs " + before + " were replaced by " + disks.ids() + "."));
    }

    public Path logFile() {
        return data.log("recovery");
    }

    @Override
    public void close() {
        lock.close();
    }

    static String describe(QuorumRecovery.GroupPlan group) {
        String state = "Raft group " + group.group() + ": " + group.intact() + " of "
                + group.members().size() + " replicas intact; ";
        if (group.source() == 0) {
            return state + "no node has its data. Its stations and streams restart empty.";
        }
        String source = state + "continues from node " + group.source() + " at log index " + group.lastIndex() + ". ";
        if (group.isComplete()) {
            return source
                    + (group.intact() == 1
                            ? "Nothing is lost."
                            : "Nothing is lost unless the replicas have diverged; they are not compared.");
        }
        return source
                + (group.group().equals("meta")
                        ? "Stations and streams created or changed after that may be lost."
                        : "Messages acknowledged after that are lost, and consumed ones may be redelivered.");
    }

    private void log(String event, List<String> details) {
        List<String> lines = new ArrayList<>(List.of(Instant.now() + " " + event));
        details.forEach(detail -> lines.add("  " + detail));
        try {
            Files.write(
                    logFile(), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-DATA", "failed to write " + logFile() + ": " + DataDirectory.reason(cause));
        }
    }

    private static ClusterException noCluster(DataDirectory data) {
        return ClusterException.failed(
                "SM-DATA", data + " contains no cluster to recover: cluster.json or secrets.json is missing");
    }
}
