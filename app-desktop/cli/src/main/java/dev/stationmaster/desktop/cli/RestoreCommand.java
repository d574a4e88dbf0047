package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.link.HttpBackupLink;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `stationmaster restore`.
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Restore a backup into a running cluster of any size. Requires the root user, whose password is not changed.",
            "The whole file is verified first, and nothing is changed if a name already exists. Repeat an interrupted restore to continue it."
        })
final class RestoreCommand implements Callable<Integer> {

    private record Report(boolean restored, BackupSummary backup, List<String> notes) {}

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "FILE", description = "Backup file to read.")
    private Path file = Path.of("");

    @Option(
            names = "--station",
            paramLabel = "STATION",
            split = ",",
            description = "Restore only these stations and their schemas. Name a plain stream as stream:NAME.")
    private List<String> stations = new ArrayList<>();

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Replicas of every station and stream: 1, 3 or 5 (default: as in the backup, at most the"
                    + " number of nodes).")
    private int replicas;

    @Option(names = "--verify-only", description = "Only verify the file and list its contents. Needs no cluster.")
    private boolean verifyOnly;

    @Option(names = "--dry-run", description = "Verify the file and check it against the cluster; change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException {
        VerifiedBackup backup;
        try {
            backup = BackupFile.verify(file, fraction -> BackupSummary.printProgress("verifying", fraction));
        } finally {
            Output.stderr().printProgress("");
        }
        BackupSummary summary = BackupSummary.of(file, backup, stations);
        if (verifyOnly) {
            return report(false, file + " is valid. It contains ", summary, List.of());
        }
        try (ApiClient api = remote.connect()) {
            BackupLink link = new HttpBackupLink(api);
            RestorePlan plan = link.plan(new RestoreRequest(backup.manifest(), stations, replicas));
            plan.requireNoConflicts();
            return dryRun
                    ? report(false, "Would restore ", summary, plan.notes())
                    : report(true, "Restored ", summary, restore(link).notes());
        }
    }

    private RestorePlan restore(BackupLink link) throws IOException {
        try {
            BackupSummary.printProgress("uploading", 0);
            return link.restore(
                    file,
                    stations,
                    replicas,
                    progress -> BackupSummary.printProgress(progress.step(), progress.fraction()));
        } finally {
            Output.stderr().printProgress("");
        }
    }

    private int report(boolean isRestored, String lead, BackupSummary summary, List<String> notes) {
        List<String> lines = new ArrayList<>(notes);
        String time = TypedValues.formatTime(Instant.parse(summary.createdAt()).toEpochMilli());
        lines.addFirst(lead + summary.contents() + ", as of " + time + ".");
        remote.report(new Report(isRestored, summary, notes), lines);
        return 0;
    }
}
