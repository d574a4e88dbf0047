package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Changes the number of nodes of the running local cluster.
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        description = "Change the number of nodes of the local cluster while it runs.")
final class ScaleCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private record Result(ScalePlan plan, boolean finished) {}

    @Mixin
    private final Common common = new Common();

    @Option(names = "--nodes", required = true, paramLabel = "N", description = "Number of nodes: 1, 3 or 5.")
    private int nodes;

    @Option(
            names = "--raise-replicas",
            description = "Also raise all stations, streams, buckets and object stores from one replica to three.")
    private boolean raiseReplicas;

    @Option(
            names = "--shrink",
            description = "Confirm the removal of nodes, and of the replicas that the remaining nodes cannot hold.")
    private boolean shrink;

    @Option(names = "--dry-run", description = "Show what would move, without changing anything.")
    private boolean dryRun;

    @Option(names = "--no-wait", description = "Return once scaling has started. 'status' shows the progress.")
    private boolean noWait;

    @Override
    public Integer call() throws InterruptedException {
        if (nodes != 1 && nodes != 3 && nodes != 5) {
            throw ClusterException.wrongUsage("--nodes must be 1, 3 or 5, got " + nodes);
        }
        SupervisorClient supervisor = LocalSupervisor.require(common.data());
        ScalePlan plan = request(supervisor);
        describe(plan).forEach(this::print);
        if (dryRun) {
            common.report(new Result(plan, false), withOffer("No changes were made.", plan));
        } else if (noWait) {
            common.report(
                    new Result(plan, false), "To see the progress, run: " + common.shellCommand(List.of("status")));
        } else {
            follow(supervisor);
            if (raiseReplicas) {
                requireRaised(plan, supervisor.scale(new ScaleChange(nodes, false, true, true)));
            }
            common.report(
                    new Result(plan, true),
                    withOffer("The cluster has " + TypedValues.formatCount(nodes, "node") + ".", plan));
        }
        return 0;
    }

    /// `from 1 to 3 nodes, step 2 of 5: Waiting for node 3`.
    static String describe(ScaleProgress progress) {
        String step = progress.steps() == 0 ? "" : ", step " + progress.step() + " of " + progress.steps();
        return "from " + progress.from() + " to " + TypedValues.formatCount(progress.to(), "node") + step + ": "
                + progress.detail();
    }

    /// Scaling ends even if the brokers refuse to raise a station.
    ///
    /// @param remaining what a repetition would move, which includes the stations that were created meanwhile
    static void requireRaised(ScalePlan requested, ScalePlan remaining) {
        List<String> names = remaining.moves().stream()
                .map(ScalePlan.Move::name)
                .filter(name ->
                        requested.moves().stream().anyMatch(move -> move.name().equals(name)))
                .toList();
        if (!names.isEmpty()) {
            throw ClusterException.failed(
                    "SM-SCALE",
                    "the cluster has " + remaining.to() + " nodes, but these still have 1 replica: "
                            + String.join(", ", names)
                            + ". Run `station edit NAME --replicas 3` to retry, and `moves` to see the reason");
        }
    }

    private ScalePlan request(SupervisorClient supervisor) {
        try {
            return supervisor.scale(new ScaleChange(nodes, shrink, raiseReplicas, dryRun));
        } catch (Refusal refusal) {
            if (refusal.text().startsWith("unknown operation")) {
                throw ClusterException.failed(
                        "SM-SCALE", "the supervisor runs an earlier release; run `down` and `up`, and then scale");
            }
            throw refusal.code().equals("SM-USAGE") ? ClusterException.wrongUsage(refusal.text()) : refusal;
        }
    }

    private static List<String> describe(ScalePlan plan) {
        List<String> lines = new ArrayList<>();
        int difference = plan.to() - plan.from();
        if (difference != 0) {
            lines.add("Scaling from " + plan.from() + " to " + TypedValues.formatCount(plan.to(), "node")
                    + (difference > 0 ? " adds " : " removes ") + Math.abs(difference) + " nodes.");
        }
        for (ScalePlan.Move move : plan.moves()) {
            lines.add("  " + move.name() + ": " + TypedValues.formatCount(move.partitions(), "partition")
                    + (move.bytes() < 0 ? "" : " (" + MovesCommand.size(move.bytes()) + ")")
                    + (move.replicasFrom() == move.replicasTo()
                            ? " to other nodes"
                            : " from " + move.replicasFrom() + " to "
                                    + TypedValues.formatCount(move.replicasTo(), "replica")));
        }
        if (plan.more() > 0) {
            lines.add("  and " + plan.more() + " more");
        }
        return lines;
    }

    private List<String> withOffer(String result, ScalePlan plan) {
        if (raiseReplicas || plan.singleReplicaStations() == 0) {
            return List.of(result);
        }
        return List.of(
                result,
                "To raise " + plan.singleReplicaStations()
                        + (plan.singleReplicaStations() == 1 ? " station or stream" : " stations and streams")
                        + " from 1 to 3 replicas, run: "
                        + common.shellCommand(List.of("scale", "--nodes", String.valueOf(nodes), "--raise-replicas")));
    }

    private void follow(SupervisorClient supervisor) throws InterruptedException {
        ScaleProgress shown = null;
        for (ScaleProgress now = progress(supervisor); now != null; now = progress(supervisor)) {
            if (shown == null) {
                print("Scaling continues even if you press Ctrl-C.");
            }
            if (!now.equals(shown)) {
                print("Scaling " + describe(now));
                shown = now;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private @Nullable ScaleProgress progress(SupervisorClient supervisor) {
        try {
            return supervisor.status().scaling();
        } catch (Refusal refusal) {
            throw ClusterException.failed(
                    refusal.code(), refusal.text() + ". If it has stopped, scaling continues with the next `up`");
        }
    }

    private void print(String line) {
        if (!common.json()) {
            Output.stdout().println(line);
        }
    }
}
