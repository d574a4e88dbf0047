package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.boot.QuorumRecovery;
import dev.stationmaster.engine.group.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One recovery from a lost quorum without a supervisor. The nodes share no disk, so they meet in the database: each
/// reports what it has and waits, the operator confirms the plan that follows from all reports, and each node applies
/// its
/// own part of it.
public final class HostRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(HostRecovery.class);
    private static final String REPORT = "recovery-report";
    private static final String PLAN = "recovery-plan";
    private static final String DONE = "recovery-done";

    /// @param recovery the number of the recovery that it is for
    /// @param lastRecovery the last one that the node's disk has taken part in
    record Report(int recovery, int lastRecovery, QuorumRecovery.Survey survey) {}

    /// @param reports of node 1, 2, …
    record Plan(Topology topology, List<Report> reports) {
        QuorumRecovery compute() {
            int latest = reports.stream().mapToInt(Report::lastRecovery).max().orElse(0);
            return QuorumRecovery.plan(
                    topology.layout(),
                    reports.stream()
                            .map(report -> report.lastRecovery() < latest
                                    ? report.survey().superseded()
                                    : report.survey())
                            .toList(),
                    0);
        }
    }

    private final HostRecords records;
    private final int number;

    HostRecovery(HostRecords records, int number) {
        this.records = records;
        this.number = number;
    }

    /// Describes the recovery that the nodes wait for, as [ClusterRecovery#describe] does.
    ///
    /// @param configFile of any node
    /// @param confirm whether the nodes may carry it out
    /// @throws ClusterException unless all nodes wait
    public static List<String> review(Path configFile, boolean confirm) {
        NodeConfigFile.Service service = NodeService.read(configFile);
        if (service.recovery() == 0) {
            throw ClusterException.wrongUsage(
                    configFile + " asks for no recovery; run `stationmaster hosts recover` first");
        }
        NodeConfig config = service.config();
        return SharedDatabase.call(
                NodeService.database(config),
                stores -> new HostRecovery(HostRecords.of(stores.settings(), config), service.recovery())
                        .review(config, confirm));
    }

    List<String> review(NodeConfig config, boolean confirm) {
        int latest = records.recordRecovery(0);
        if (number <= latest) {
            throw ClusterException.failed(
                    "SM-CONFIG",
                    "the configuration names recovery " + number + ", but recovery " + latest
                            + " has been carried out; the next one is " + (latest + 1));
        }
        Plan plan =
                confirmedPlan().orElseGet(() -> collect(records.proposeTopology(Topology.founding(config.members()))));
        if (confirm) {
            records.writeIfAbsent(PLAN, String.valueOf(number), plan);
        }
        return ClusterRecovery.describe(plan.compute());
    }

    private Plan collect(Topology topology) {
        List<Report> reports = new ArrayList<>();
        List<Integer> missing = new ArrayList<>();
        for (int node : topology.nodes()) {
            records.read(REPORT, String.valueOf(node), Report.class)
                    .filter(report -> report.recovery() == number)
                    .ifPresentOrElse(reports::add, () -> missing.add(node));
        }
        if (!missing.isEmpty()) {
            throw ClusterException.failed(
                    "SM-NO-QUORUM",
                    "nodes " + missing + " have not reported for recovery " + number
                            + "; restart them with the changed configuration, also those with an empty disk");
        }
        return new Plan(topology, reports);
    }

    private Optional<Plan> confirmedPlan() {
        return records.read(PLAN, String.valueOf(number), Plan.class);
    }

    /// Whether the node has yet to take part.
    boolean isPendingFor(int node, Topology latest) {
        return number > 0
                && records.read(DONE, number + "." + node, Boolean.class).isEmpty()
                && confirmedPlan().map(Plan::topology).orElse(latest).nodes().contains(node);
    }

    /// A report is void once its node runs again.
    void onNodeStarted(int node) {
        records.remove(REPORT, String.valueOf(node));
        if (number > 0) {
            records.write(DONE, number + "." + node, true);
            records.recordRecovery(number);
        }
    }

    /// Reads the node's Raft logs, and records what it has.
    Report report(HostDisk disk, NodeConfig config) {
        String diskId = disk.formerId();
        ClusterStorage storage = ClusterStorage.ofOneNode(config.withDiskId(diskId), disk.latestTopology(records));
        Report report = new Report(number, HostDisk.recoveryOf(diskId), QuorumRecovery.survey(storage, config.node()));
        records.write(REPORT, String.valueOf(config.node()), report);
        return report;
    }

    /// Returns false while the plan is not confirmed.
    ///
    /// @param config with the node's new disk ID
    /// @param own what the node has reported since it started
    boolean tryApply(NodeConfig config, Report own) {
        Plan plan = confirmedPlan().orElse(null);
        if (plan == null) {
            return false;
        }
        int node = config.node();
        QuorumRecovery recovery = plan.compute();
        QuorumRecovery.Survey planned = plan.reports().get(node - 1).survey();
        for (QuorumRecovery.GroupPlan group : recovery.groups()) {
            if (group.source() == node && !hasSamePosition(planned, own.survey(), group.group())) {
                throw ClusterException.failed(
                        "SM-DATA",
                        "Raft group " + group.group() + " was to continue from " + config.directory()
                                + ", which has changed since recovery " + number
                                + " was confirmed; start another recovery");
            }
        }
        ClusterRecovery.describe(recovery).forEach(line -> LOG.warn("Recovery {}: {}", number, line));
        try {
            recovery.apply(ClusterStorage.ofOneNode(config, plan.topology()));
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-DATA", "failed to recover " + config.directory() + ": " + DataDirectory.reason(cause));
        }
        return true;
    }

    private static boolean hasSamePosition(QuorumRecovery.Survey planned, QuorumRecovery.Survey now, String group) {
        QuorumRecovery.Replica before = planned.replicas().get(group);
        QuorumRecovery.Replica after = now.replicas().get(group);
        return before != null && after != null && before.term() == after.term() && before.index() == after.index();
    }
}
