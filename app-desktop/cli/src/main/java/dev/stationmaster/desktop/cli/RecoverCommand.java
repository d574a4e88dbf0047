package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ClusterRecovery;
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

    @Option(names = "--yes", description = "Confirm the recovery. Without it, only show what may be lost.")
    private boolean yes;

    private record Result(boolean ok, List<String> plan, String log) {}

    @Override
    public Integer call() {
        try (ClusterRecovery recovery =
                ClusterRecovery.plan(common.data(), from == null ? OptionalInt.empty() : OptionalInt.of(from))) {
            List<String> plan = recovery.describe();
            if (!common.json()) {
                plan.forEach(Output.stdout()::println);
            }
            if (!yes) {
                throw ClusterException.wrongUsage((common.json() ? String.join(" ", plan) + " " : "")
                        + "No changes were made. Add --yes to recover");
            }
            recovery.apply();
            common.report(
                    new Result(true, plan, recovery.logFile().toString()),
                    "Recovery complete; see " + recovery.logFile() + ". Start the cluster with: "
                            + common.shellCommand(List.of("up")));
            return 0;
        }
    }
}
