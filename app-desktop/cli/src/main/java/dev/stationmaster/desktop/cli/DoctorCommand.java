package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.link.TroubleshootingLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs the doctor's checks, and optionally its automatic remedies.
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description =
                "Check a running or stopped cluster for common problems and suggest remedies. Exits with 1 if a check fails.")
final class DoctorCommand implements Callable<Integer> {
    private record Report(boolean ok, List<Result> checks, List<Check> fixed) {}

    private record Result(
            Check check, Finding.Status status, String text, String remedy, List<String> commands, boolean fixable) {}

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            paramLabel = "CHECK",
            description =
                    "Report only these checks: ports, disk, memory, clock, permissions, processes, version, database, nodes, gateway, replicas, problems (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--fix",
            description =
                    "Apply the safe remedies: restrict permissions, stop leftover processes, and start nodes that are down.")
    private boolean fix;

    @Override
    public Integer call() throws IOException {
        List<Check> checks = names.isEmpty()
                ? List.of(Check.values())
                : names.stream().map(DoctorCommand::parse).toList();
        if (fix && remote.dataDirectory().isEmpty()) {
            throw ClusterException.wrongUsage("--fix cannot be combined with --api; run it on the cluster's machine");
        }
        try (Troubleshooter cluster = Troubleshooter.of(remote)) {
            List<Result> results = run(cluster.link(), checks);
            List<Check> fixed = results.stream()
                    .filter(result -> fix && result.fixable())
                    .map(Result::check)
                    .toList();
            for (Check check : fixed) {
                cluster.link().fix(check);
            }
            results = fixed.isEmpty() ? results : run(cluster.link(), checks);
            Report report = new Report(
                    results.stream().noneMatch(result -> result.status() == Finding.Status.FAILED), results, fixed);
            remote.report(report, lines(report));
            return report.ok() ? 0 : 1;
        }
    }

    private List<Result> run(TroubleshootingLink link, List<Check> checks) {
        return link.check().stream()
                .filter(finding -> checks.contains(finding.check()))
                .map(finding -> new Result(
                        finding.check(),
                        finding.status(),
                        finding.text(),
                        finding.remedy().text(),
                        finding.remedy().commands().stream()
                                .map(remote::localShellCommand)
                                .toList(),
                        finding.remedy().automatic()))
                .toList();
    }

    private static List<String> lines(Report report) {
        List<String> lines = new ArrayList<>();
        report.fixed().forEach(check -> lines.add("Applied the remedy for " + check.id() + "."));
        String indent = " ".repeat(22);
        for (Result result : report.checks()) {
            lines.add("%-8s %-12s %s"
                    .formatted(result.status().id(), result.check().id(), result.text()));
            if (!result.remedy().isEmpty()) {
                lines.add(indent + result.remedy());
            }
            result.commands().forEach(command -> lines.add(indent + "  " + command));
        }
        return lines;
    }

    private static Check parse(String name) {
        return Stream.of(Check.values())
                .filter(check -> check.id().equals(name))
                .findFirst()
                .orElseThrow(() -> ClusterException.wrongUsage("Unknown check '" + name + "'. Expected one of: "
                        + Stream.of(Check.values()).map(Check::id).collect(Collectors.joining(", "))));
    }
}
