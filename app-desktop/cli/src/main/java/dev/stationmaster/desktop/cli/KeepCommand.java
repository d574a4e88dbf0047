package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.KeptClusters;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// What `run --keep-on-failure` and the test helpers do after a failure.
@Command(
        name = "keep",
        mixinStandardHelpOptions = true,
        description = "Keep a temporary cluster running after its tests.")
final class KeepCommand implements Callable<Integer> {
    /// @param console the command that opens the cluster in the console
    record Kept(String data, long untilMillis, String console, AttentionView attention) {}

    record Report(Kept json, List<String> lines) {}

    @Mixin
    private final Common common = new Common();

    @Override
    public Integer call() {
        Report report = keep(common.data());
        common.report(report.json(), report.lines());
        return 0;
    }

    /// @throws ClusterException unless a temporary cluster runs in the directory
    static Report keep(DataDirectory data) {
        long untilMillis = KeptClusters.keep(data).toEpochMilli();
        // The printed commands are run in a shell that lacks the test's variables.
        Remote remote =
                new Remote(Common.tryParse(List.of("--data", data.toString())).orElseThrow());
        List<String> lines = new ArrayList<>();
        AttentionView problems = AttentionView.UNKNOWN;
        try (ApiClient api = remote.connect()) {
            problems = api.send(AttentionEndpoints.LIST.call());
            QueueArgument.loadLabels(api, remote);
            int nodes = LocalSupervisor.find(data)
                    .map(supervisor -> supervisor.status().nodes().size())
                    .orElse(1);
            lines.addAll(new AttentionOutput(remote, nodes).lines(problems, System.currentTimeMillis()));
        } catch (LinkException | ClusterException failure) {
            Problem problem = Problem.of(failure);
            lines.add(AttentionText.unavailable(problem.code(), problem.message()));
        }
        lines.add("The cluster keeps running until " + Figures.time(untilMillis) + ", or until "
                + KeptClusters.COUNT_MAX + " newer ones are kept.");
        lines.add("  To open it in the console: " + remote.shellCommand());
        lines.add("  To remove it now:          " + remote.shellCommand("down"));
        return new Report(new Kept(data.toString(), untilMillis, remote.shellCommand(), problems), lines);
    }
}
