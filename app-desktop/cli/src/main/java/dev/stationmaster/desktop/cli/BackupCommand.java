package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.HttpBackupLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `stationmaster backup`.
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Back up a running cluster, or some of its stations, to one file. Requires the root user.",
            "A backup of the whole cluster contains password hashes and webhook secrets; only you can read the file."
        })
final class BackupCommand implements Callable<Integer> {

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "FILE", description = "Backup file to write, or - for standard output.")
    private Path file = Path.of("");

    @Option(
            names = "--station",
            paramLabel = "STATION",
            converter = QueueArgument.class,
            split = ",",
            description = "Back up only these stations and their schemas. Name a plain stream as stream:NAME.")
    private List<String> stations = new ArrayList<>();

    @Option(names = "--partial", description = "Save what is reachable and name the rest, instead of failing.")
    private boolean partial;

    @Option(names = "--yes", description = "Overwrite FILE if it exists.")
    private boolean yes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        StandardStream.requireNoTerminal(file);
        if (!yes) {
            remote.confirmation().requireOverwrite(file);
        }
        BackupSummary summary;
        try (ApiClient api = remote.connect()) {
            summary = StandardStream.writing(
                    file,
                    target -> BackupSummary.of(
                            file,
                            BackupFile.save(
                                    new HttpBackupLink(api),
                                    stations,
                                    partial,
                                    target,
                                    fraction -> BackupSummary.printProgress("backing up", fraction)),
                            List.of()));
        } finally {
            Output.stderr().printProgress("");
        }
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "Backed up %s to %s (%,d bytes).",
                summary.contents(),
                StandardStream.outputName(file),
                summary.bytes()));
        if (!summary.deletedDuringBackup().isEmpty()) {
            lines.add(
                    "Deleted during the backup and not included: " + String.join(", ", summary.deletedDuringBackup()));
        }
        lines.addAll(summary.warnings());
        StandardStream.report(remote, file, summary, lines);
        return 0;
    }
}
