package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import java.util.List;
import java.util.Set;

/// What can still be restored when a [RestorePlan] has conflicts. It works with the plans of every release.
///
/// @param missing the selected stations and streams that the cluster lacks, by their names in the backup
/// @param existing those that it has
public record RestoreConflicts(List<String> missing, List<String> existing) {
    public RestoreConflicts {
        missing = List.copyOf(missing);
        existing = List.copyOf(existing);
    }

    /// Both lists are empty for a restore that creates no station under its own name.
    public static RestoreConflicts of(BackupManifest backup, RestoreOptions options, RestorePlan plan) {
        if (!options.name().isEmpty() || !options.only().isEmpty()) {
            return new RestoreConflicts(List.of(), List.of());
        }
        Set<String> conflicts = Set.copyOf(plan.conflicts());
        List<StationsReply.Station> selected = backup.select(options.stations()).listed();
        List<String> existing = selected.stream()
                .filter(station -> conflicts.contains(RestorePlanner.describe(station)))
                .map(StationsReply.Station::name)
                .sorted()
                .toList();
        List<String> missing = selected.stream()
                .filter(station -> !conflicts.contains(RestorePlanner.describe(station)))
                .map(StationsReply.Station::name)
                .sorted()
                .toList();
        return new RestoreConflicts(missing, existing);
    }

    /// Whether selecting only the missing stations leaves out something that the restore would have included.
    public boolean canNarrow(RestoreOptions options) {
        return !missing.isEmpty() && (options.stations().isEmpty() || !existing.isEmpty());
    }

    /// The same options for only the missing stations.
    public RestoreOptions narrow(RestoreOptions options) {
        return new RestoreOptions(missing, options.replicas(), "", options.retentionSeconds(), Set.of());
    }
}
