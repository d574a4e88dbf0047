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
            description = "File to create (default: stationmaster-diagnostics-TIME.zip).")
    private @Nullable Path to;

    @Option(names = "--dry-run", description = "List the contents without saving.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException {
        Path file = (to == null ? Path.of(DiagnosticsBundle.fileName(Instant.now())) : to).toAbsolutePath();
        if (!dryRun && Files.exists(file)) {
            throw ClusterException.failed("SM-FAILED", file + " already exists; choose another file with --to");
        }
        try (Troubleshooter cluster = Troubleshooter.of(remote)) {
            DiagnosticsBundle bundle = cluster.link().diagnostics();
            if (!remote.json()) {
                bundle.entries()
                        .forEach(entry -> Output.stdout()
                                .printf(
                                        "%-22s %8s  %s%n",
                                        entry.name(), Figures.bytes(entry.bytes()), entry.description()));
                Output.stdout().println(t("diagnostics.privacy"));
            }
            if (!dryRun) {
                bundle.save(file);
            }
            remote.report(
                    new Report(file.toString(), !dryRun, bundle.entries()),
                    dryRun ? "Nothing was saved." : "Saved " + file + ".");
        }
        return 0;
    }
}
