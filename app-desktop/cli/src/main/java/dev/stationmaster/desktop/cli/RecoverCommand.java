package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ClusterRecovery;
import dev.stationmaster.desktop.cluster.HostRecovery;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Recovers a stopped cluster from a lost quorum.
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = "Recover a stopped cluster that has lost the disks of a majority of its nodes. Data may be lost.")
final class RecoverCommand implements Callable<Integer> {
    @Mixin
    private final Common common = new Common();

    @Option(
            names = "--from",
            paramLabel = "NODE",
            description = "Node to recover from (default: the most recent replica of each Raft group).")
    private @Nullable Integer from;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file of any node of a multi-machine cluster, after 'hosts recover'.")
    private @Nullable Path config;

    @Option(names = "--yes", description = "Confirm the recovery. Without it, first show what may be lost.")
    private boolean yes;

    private record Result(boolean ok, List<String> plan, String log) {}

    @Override
    public Integer call() {
        if (config != null) {
            return recoverHosts(config);
        }
        try (ClusterRecovery recovery =
                ClusterRecovery.plan(common.data(), from == null ? OptionalInt.empty() : OptionalInt.of(from))) {
            List<String> plan = recovery.describe();
            showAndRequireConfirmation(plan);
            recovery.apply();
            common.report(
                    new Result(true, plan, recovery.logFile().toString()),
                    "Recovery complete; see " + recovery.logFile() + ". Start the cluster with: "
                            + common.shellCommand(List.of("up")));
            return 0;
        }
    }

    private int recoverHosts(Path file) {
        if (from != null) {
            throw ClusterException.wrongUsage("--from cannot be combined with --config");
        }
        List<String> plan = HostRecovery.review(file, yes);
        showAndRequireConfirmation(plan);
        common.report(new Result(true, plan, ""), "Recovery confirmed. The nodes carry it out, log it, and start.");
        return 0;
    }

    private void showAndRequireConfirmation(List<String> plan) {
        if (!common.json()) {
            plan.forEach(Output.stdout()::println);
        }
        if (!yes) {
            common.confirmation()
                    .require(common.json() ? String.join(" ", plan) : "", "No changes were made. Add --yes to recover");
        }
    }
}
