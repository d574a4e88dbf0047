package dev.stationmaster.engine.group;

import java.util.List;

/// Damage and repairs of one replica. Totals count since the node started.
///
/// @param damagedRecords records and files that are known to be damaged and are not repaired yet
/// @param repairedRecords total of records and files that were repaired in place
/// @param lostMessages total of messages of which no replica has an intact copy; each replica counts them
/// @param snapshotReason why the replica needs a snapshot of another one; empty when it needs none
/// @param snapshotBytes bytes of that snapshot that are here
/// @param snapshotBytesTotal size of that snapshot; 0 while it is unknown
/// @param snapshotsInstalled total of installed snapshots
/// @param lost the latest 100 of the lost messages, oldest first
/// @param divergence how the replica differs from others, as a clause; empty if no difference is known
/// @param divergedCopies directories with the files that it had before a divergence was repaired
public record RepairStatus(
        long damagedRecords,
        long repairedRecords,
        long lostMessages,
        String snapshotReason,
        long snapshotBytes,
        long snapshotBytesTotal,
        long snapshotsInstalled,
        List<LostMessage> lost,
        String divergence,
        List<String> divergedCopies) {
    public static final RepairStatus NONE = new RepairStatus(0, 0, 0, "", 0, 0, 0, List.of());

    public RepairStatus {
        lost = List.copyOf(lost);
        divergedCopies = List.copyOf(divergedCopies);
    }

    /// For a replica that has never diverged.
    public RepairStatus(
            long damagedRecords,
            long repairedRecords,
            long lostMessages,
            String snapshotReason,
            long snapshotBytes,
            long snapshotBytesTotal,
            long snapshotsInstalled,
            List<LostMessage> lost) {
        this(
                damagedRecords,
                repairedRecords,
                lostMessages,
                snapshotReason,
                snapshotBytes,
                snapshotBytesTotal,
                snapshotsInstalled,
                lost,
                "",
                List.of());
    }

    /// A message of which no replica has an intact copy.
    public record LostMessage(String stream, long sequence) {}

    public boolean needsSnapshot() {
        return !snapshotReason.isEmpty();
    }
}
