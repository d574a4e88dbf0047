package dev.stationmaster.desktop.cli;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.gateway.contract.BackupManifest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// What `backup` and `restore` print about a backup, or about the selected part of one.
///
/// @param deletedDuringBackup stations that the backup therefore lacks
/// @param warnings sentences about what else it lacks
record BackupSummary(
        String file,
        long bytes,
        String createdAt,
        String release,
        long stations,
        long streams,
        long messages,
        long deadLetters,
        int schemas,
        int users,
        List<String> deletedDuringBackup,
        List<String> warnings) {

    static BackupSummary of(Path file, VerifiedBackup backup, List<String> stations) {
        BackupManifest manifest = backup.manifest().select(stations);
        long streams = manifest.listed().stream()
                .filter(station -> StationsReply.isStream(station.name()))
                .count();
        return new BackupSummary(
                file.toString(),
                backup.bytes(),
                Instant.ofEpochMilli(manifest.createdAtMillis()).toString(),
                manifest.release(),
                manifest.listed().size() - streams,
                streams,
                manifest.listed().stream().mapToLong(backup::messages).sum(),
                manifest.stations().stream().mapToLong(backup::deadLetters).sum(),
                manifest.schemas().size(),
                manifest.users().size(),
                backup.deleted(),
                backup.warnings());
    }

    String contents() {
        return String.join(
                ", ",
                TypedValues.formatCount(stations, "station"),
                TypedValues.formatCount(streams, "stream"),
                TypedValues.formatCount(messages, "message"),
                TypedValues.formatCount(deadLetters, "dead letter"),
                TypedValues.formatCount(schemas, "schema"),
                TypedValues.formatCount(users, "user"));
    }

    static void printProgress(String step, double fraction) {
        Output.stderr().printProgress(String.format(Locale.ROOT, "%3.0f%% %.34s", 100 * fraction, step));
    }
}
