package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.i18n.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lists the contents of a diagnostics bundle, then saves it.
@Command(
        name = "diagnostics",
        mixinStandardHelpOptions = true,
        description =
                "Save a zip file with versions, check results, cluster state and recent logs, without secrets or payloads.")
final class DiagnosticsCommand implements Callable<Integer> {
    private record Report(String file, boolean saved, List<DiagnosticsBundle.Entry> entries) {}

    @Mixin
    private final Remote remote = new Remote();

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description = "File to create, or - for standard output (default: stationmaster-diagnostics-TIME.zip).")
    private @Nullable Path to;

    @Option(names = "--dry-run", description = "List the contents without saving.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path given = to == null ? Path.of(DiagnosticsBundle.fileName(Instant.now())) : to;
        boolean isPiped = StandardStream.isDash(given);
        Path file = isPiped ? given : given.toAbsolutePath();
        StandardStream.requireNoTerminal(file);
        Output out = isPiped ? Output.stderr() : Output.stdout();
        if (!dryRun && !isPiped && Files.exists(file)) {
            throw ClusterException.failed("SM-FAILED", file + " already exists; choose another file with --to");
        }
        try (Troubleshooter cluster = Troubleshooter.of(remote)) {
            DiagnosticsBundle bundle = cluster.link().diagnostics();
            if (!remote.json()) {
                bundle.entries()
                        .forEach(entry -> out.printf(
                                "%-22s %8s  %s%n", entry.name(), Figures.bytes(entry.bytes()), entry.description()));
                out.println(t("diagnostics.privacy"));
            }
            if (!dryRun) {
                StandardStream.writing(file, target -> {
                    bundle.save(target);
                    return target;
                });
            }
            StandardStream.report(
                    remote,
                    file,
                    new Report(file.toString(), !dryRun, bundle.entries()),
                    List.of(
                            dryRun
                                    ? "Nothing was saved."
                                    : isPiped ? "Wrote the bundle to standard output." : "Saved " + file + "."));
        }
        return 0;
    }
}
