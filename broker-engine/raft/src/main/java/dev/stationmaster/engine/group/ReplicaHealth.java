package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.RepairStatus.LostMessage;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the [RepairStatus] of one replica. It outlives the replica's loop, which is replaced when the replica is
/// reopened. Thread-safe.
public final class ReplicaHealth {
    private static final int LISTED_MAX = 100;
    private static final int REMEMBERED_MAX = 10_000;

    private final SequencedSet<LostMessage> lost = new LinkedHashSet<>();
    private final Map<Long, Set<Long>> neededRecords = new HashMap<>();
    private final Runnable onDamage;
    private long damagedRecords;
    private boolean checkpointDamaged;
    private long repairedRecords;
    private long lostMessages;
    private String snapshotReason = "";
    private long snapshotBytes;
    private long snapshotBytesTotal;
    private long snapshotsInstalled;
    private @Nullable Divergence divergence;
    private List<String> divergedCopies = List.of();

    public ReplicaHealth() {
        this(() -> {});
    }

    /// @param onDamage called when the replica is found to need a repair; must not block
    ReplicaHealth(Runnable onDamage) {
        this.onDamage = onDamage;
    }

    public synchronized void setDamagedRecords(long count) {
        damagedRecords = count;
        if (count > 0) {
            onDamage.run();
        }
    }

    synchronized void setCheckpointDamaged(boolean damaged) {
        checkpointDamaged = damaged;
    }

    /// Whether the replica needs another one to be repaired. A damaged checkpoint is rewritten from memory.
    synchronized boolean isDamaged() {
        return damagedRecords > 0 || !snapshotReason.isEmpty();
    }

    public synchronized void addRepairedRecords(long count) {
        repairedRecords += count;
    }

    /// @return false if it was reported before the replica was reopened
    public synchronized boolean addLostMessage(String stream, long sequence) {
        if (!lost.add(new LostMessage(stream, sequence))) {
            return false;
        }
        lostMessages++;
        if (lost.size() > REMEMBERED_MAX) {
            lost.removeFirst();
        }
        return true;
    }

    /// The replica stops at a damaged record. When it is reopened, it repairs the record before it applies entries.
    public synchronized void addNeededRecord(long streamId, long sequence) {
        neededRecords.computeIfAbsent(streamId, _ -> new TreeSet<>()).add(sequence);
    }

    public synchronized List<Long> neededRecords(long streamId) {
        return List.copyOf(neededRecords.getOrDefault(streamId, Set.of()));
    }

    public synchronized void clearNeededRecords() {
        neededRecords.clear();
    }

    /// @return false if it needed one already, for a reason that is kept
    synchronized boolean onSnapshotNeeded(String reason) {
        boolean first = snapshotReason.isEmpty();
        if (first) {
            snapshotReason = reason;
            onDamage.run();
        }
        return first;
    }

    /// A replica that was found in the minority stays there until it has installed a snapshot.
    ///
    /// @param found null if the replica differs from no other, or belongs to the majority
    /// @param snapshotsBefore how many were installed when the comparison began
    /// @return whether there is something new to report
    synchronized boolean updateDivergence(@Nullable Divergence found, long snapshotsBefore) {
        Divergence known = divergence;
        if (snapshotsBefore != snapshotsInstalled || (known != null && known.isMinority())) {
            return false;
        }
        divergence = found;
        return !Objects.equals(known, found);
    }

    synchronized @Nullable Divergence divergence() {
        return divergence;
    }

    synchronized void setDivergedCopies(List<String> directories) {
        divergedCopies = directories;
    }

    synchronized void onSnapshotProgress(long bytes, long total) {
        snapshotBytes = bytes;
        snapshotBytesTotal = total;
    }

    /// The files are those of another replica now, so the damage that was known is void.
    synchronized void onSnapshotInstalled() {
        snapshotsInstalled++;
        divergence = null;
        snapshotReason = "";
        snapshotBytes = 0;
        snapshotBytesTotal = 0;
        damagedRecords = 0;
    }

    public synchronized RepairStatus status() {
        return new RepairStatus(
                damagedRecords + (checkpointDamaged ? 1 : 0),
                repairedRecords,
                lostMessages,
                snapshotReason,
                snapshotBytes,
                snapshotBytesTotal,
                snapshotsInstalled,
                lost.reversed().stream().limit(LISTED_MAX).toList().reversed(),
                divergence == null ? "" : divergence.describe(),
                divergedCopies);
    }
}
