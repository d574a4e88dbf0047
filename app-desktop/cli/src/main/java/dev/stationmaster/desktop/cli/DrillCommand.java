package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillReports;
import dev.stationmaster.desktop.drill.DrillRunner;
import dev.stationmaster.desktop.drill.LocalDrills;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs one failure drill on the local cluster.
@Command(
        name = "drill",
        mixinStandardHelpOptions = true,
        description = "Inject a fault into one node of the local cluster under test traffic, undo it, and report the "
                + "pause and any lost, duplicated or reordered messages. Exits with 1 if a guarantee is violated or "
                + "the cluster does not recover. After Ctrl-C, the fault is undone within seconds.")
final class DrillCommand implements Callable<Integer> {
    @Mixin
    private final Common common = new Common();

    @Parameters(
            index = "0",
            paramLabel = "DRILL",
            description = "kill-leader, stop-node, freeze-node, isolate-node or lose-disk.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TARGET",
            description = "A node number, or STATION/PARTITION for the leader of that partition (default: the leader "
                    + "of the drill's temporary station).")
    private String target = "";

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of the fault (default: ${DEFAULT-VALUE}).")
    private int seconds = Fault.SECONDS_DEFAULT;

    @Option(names = "--yes", description = "Run the drill. Without it, show what would happen, and ask on a terminal.")
    private boolean yes;

    @Override
    public Integer call() throws InterruptedException, IOException {
        Fault fault = Fault.parse(name);
        TypedValues.requireRange("--seconds", seconds, 1, Fault.SECONDS_MAX);
        Path data = common.data().root();
        try (HttpConsoleLink link = new HttpConsoleLink(new SupervisedCluster(data)
                .running(data)
                .orElseThrow(() -> ClusterException.failed("SM-NOT-RUNNING", "No cluster is running in " + data))
                .credentials())) {
            DrillPlan plan = DrillPlan.of(link.cluster(), fault, target, seconds);
            if (!yes) {
                common.confirmation()
                        .require(
                                String.join(" ", plan.consequences()),
                                "No changes were made. Add --yes to run the drill");
            }
            Output progress = common.json() ? Output.stderr() : Output.stdout();
            plan.consequences().forEach(progress::println);
            DrillReport report = new LocalDrills(data, link).run(plan, new Strip(progress));
            common.report(report, lines(report, new DrillReports(data)));
            return report.passed() ? 0 : 1;
        }
    }

    private static List<String> lines(DrillReport report, DrillReports saved) {
        List<String> lines = new ArrayList<>(List.of(""));
        report.events().forEach(event -> lines.add(Figures.time(event.atMillis()) + "  " + event.text()));
        lines.add("");
        lines.add(report.title() + ": " + report.summary());
        DrillReport.Outcome outcome = report.outcome();
        if (outcome != null) {
            lines.add(report.acknowledged() + " acknowledged, " + report.retries() + " retried, "
                    + outcome.redelivered().count() + " redelivered");
            if (!report.passed()) {
                lines.add((outcome.problem() + " Station " + report.station() + " is kept for inspection.").strip());
            }
        }
        lines.add("Report:  " + saved.file(report, "json"));
        lines.add("Picture: " + saved.file(report, "svg"));
        return lines;
    }

    /// Prints one line for each second.
    private static final class Strip implements DrillRunner.Observer {
        private static final int SAMPLES_PER_LINE = 1000 / DrillReport.SAMPLE_MILLIS;
        private static final String COLUMNS = "%-10s %-7s %7s %13s %8s";

        private final Output out;
        private int printed;

        Strip(Output out) {
            this.out = out;
            out.println("");
            out.println(COLUMNS.formatted("TIME", "LEADER", "ACKS/S", "DELIVERIES/S", "WAITING"));
        }

        @Override
        public void onProgress(DrillReport soFar) {
            for (; printed + SAMPLES_PER_LINE <= soFar.samples().size(); printed += SAMPLES_PER_LINE) {
                List<DrillReport.Sample> second = soFar.samples().subList(printed, printed + SAMPLES_PER_LINE);
                int leader = second.getLast().leader();
                out.println(COLUMNS.formatted(
                        Figures.time(soFar.startedAtMillis() + (long) printed * DrillReport.SAMPLE_MILLIS),
                        leader == 0 ? "none" : "node " + leader,
                        second.stream().mapToInt(DrillReport.Sample::acks).sum(),
                        second.stream().mapToInt(DrillReport.Sample::deliveries).sum(),
                        second.getLast().waiting()));
            }
        }

        @Override
        public boolean isUndoRequested() {
            return false;
        }
    }
}
