package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Changes the number of nodes of a running cluster.
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        description = "Change the number of nodes of a cluster while it runs.")
final class ScaleCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private record Result(ScalePlan plan, boolean finished) {}

    @Mixin
    private final Remote remote = new Remote();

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
        Optional<DataDirectory> local = remote.owned();
        if (local.isPresent()) {
            return scale(new ScaleTarget.OfSupervisor(LocalSupervisor.require(local.get())));
        }
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            return scale(new ScaleTarget.OfGateway(api));
        }
    }

    private int scale(ScaleTarget target) throws InterruptedException {
        ScalePlan plan = target.scale(new ScaleChange(nodes, shrink, raiseReplicas, dryRun));
        describe(plan).forEach(this::print);
        if (dryRun) {
            remote.report(new Result(plan, false), withOffer("No changes were made.", plan));
        } else if (noWait) {
            remote.report(new Result(plan, false), "To see the progress, run: " + remote.shellCommand("status"));
        } else {
            follow(target);
            if (raiseReplicas) {
                requireRaised(plan, target.scale(new ScaleChange(nodes, false, true, true)));
            }
            remote.report(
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

    private static List<String> describe(ScalePlan plan) {
        List<String> lines = new ArrayList<>();
        int difference = plan.to() - plan.from();
        if (difference != 0) {
            lines.add("Scaling from " + plan.from() + " to " + TypedValues.formatCount(plan.to(), "node")
                    + (difference > 0 ? " adds " : " removes ") + Math.abs(difference) + " nodes.");
        }
        for (ScalePlan.Move move : plan.moves()) {
            lines.add("  " + StationName.queueLabel(move.name()) + ": "
                    + TypedValues.formatCount(move.partitions(), "partition")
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
                        + remote.shellCommand("scale", "--nodes", String.valueOf(nodes), "--raise-replicas"));
    }

    private void follow(ScaleTarget target) throws InterruptedException {
        ScaleProgress shown = null;
        for (ScaleProgress now = target.progress().orElse(null);
                now != null;
                now = target.progress().orElse(null)) {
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

    private void print(String line) {
        if (!remote.json()) {
            Output.stdout().println(line);
        }
    }
}
