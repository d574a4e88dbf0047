package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What one backup cannot copy. Unless the backup may be partial, the first gap ends it. Confined to one thread.
final class BackupGaps {
    private static final String ADVICE = ". To save everything else, back up with --partial";
    private static final String NO_LEADER = "it has no leader or is not responding";

    private final boolean isAllowed;

    /// Their other partitions are not tried, which would take a timeout each.
    private final Set<String> unreachableGroups = new HashSet<>();

    private final Map<String, String> causesByStream = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    BackupGaps(boolean isAllowed) {
        this.isAllowed = isAllowed;
    }

    boolean isUnreachable(StationsReply.Partition partition) {
        return unreachableGroups.contains(partition.group());
    }

    void onUnreachable(StationsReply.Station station, StationsReply.Partition partition, String cause) {
        requireAllowed("Failed to back up " + RestorePlanner.describe(station)
                + ": a partition has no leader or is not responding (" + cause + ")");
        unreachableGroups.add(partition.group());
    }

    /// Records a partition that [#isUnreachable].
    void onSkipped(StationsReply.Partition partition) {
        causesByStream.put(partition.stream(), NO_LEADER);
    }

    void onFailed(StationsReply.Partition partition, String problem, String cause) {
        requireAllowed(problem);
        causesByStream.put(partition.stream(), cause);
    }

    private void requireAllowed(String problem) {
        if (!isAllowed) {
            throw new Refusal(Refusal.Kind.UNAVAILABLE, "SM-BACKUP-FAILED", problem + ADVICE);
        }
    }

    /// Adds a warning if partitions of the station are missing.
    ///
    /// @return those partitions
    List<StationsReply.Partition> report(StationsReply.Station station) {
        List<StationsReply.Partition> missing = station.partitions().stream()
                .filter(partition -> causesByStream.containsKey(partition.stream()))
                .toList();
        String name = RestorePlanner.describe(station);
        if (missing.size() == station.partitions().size()) {
            warn("The backup lacks " + name + ": " + causesByStream.get(missing.getFirst().stream()) + ".");
        } else {
            missing.forEach(partition -> warn("The backup lacks partition " + partition.partition() + " of " + name
                    + ", which is restored empty: " + causesByStream.get(partition.stream()) + "."));
        }
        return missing;
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    List<String> warnings() {
        return warnings;
    }
}
