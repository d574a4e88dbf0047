package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.group.SteppedReplica;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.storage.StagedFiles;
import dev.stationmaster.engine.storage.StorageException;
import dev.stationmaster.metadata.TestOwnership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// One machine of the cluster: its disk, its Raft log, its clocks, and the [BrokerProcess] that runs on it, if any.
final class SimulatedBroker {
    final int node;
    final RaftStore store = new RaftStore();
    final SimulatedDisk disk = new SimulatedDisk();

    private final Simulation simulation;
    private final Timeline timeline;
    private BrokerProcess process;
    private ReplicaHealth health = new ReplicaHealth();
    private long tickerOffset;
    private long wallClockOffset;
    private long wallClockBeforeJumps;
    private boolean damaged;
    private boolean needsSnapshot;
    private long snapshotIndexMin;
    private int crashes;

    /// Whether the broker runs its replica or installs a snapshot.
    private boolean running;

    /// Disk writes until a planned crash, 0 for none.
    private int writesToCrash;

    SimulatedBroker(Simulation simulation, int node) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        this.node = node;
        this.tickerOffset = timeline.millis(1, 1_000_000);
        this.wallClockOffset = timeline.millis(-500, 500);
    }

    /// Null while the broker is down.
    BrokerProcess process() {
        return process;
    }

    /// Runs a task in the process, or drops it when the broker is down.
    void ifUp(Consumer<BrokerProcess> task) {
        BrokerProcess current = process;
        if (current != null) {
            current.run(() -> task.accept(current));
        }
    }

    ReplicaHealth health() {
        return health;
    }

    long tickerNanos() {
        return tickerOffset + timeline.now();
    }

    long wallClockNanos() {
        return 1_798_761_600L * Timeline.SECOND + wallClockOffset + timeline.now();
    }

    /// The highest time that the wall clock has shown.
    long latestWallClockNanos() {
        return Math.max(wallClockBeforeJumps, wallClockNanos());
    }

    void shiftClocks(long tickerNanos, long wallClockNanos) {
        wallClockBeforeJumps = latestWallClockNanos();
        tickerOffset += tickerNanos;
        wallClockOffset += wallClockNanos;
    }

    void start() {
        if (!running) {
            open(mount());
        }
    }

    private Path mount() {
        running = true;
        return disk.mount(this::beforeWrite);
    }

    private void open(Path directory) {
        BrokerProcess starting = new BrokerProcess(simulation, this);
        process = starting;
        try {
            new StagedFiles(TestOwnership.of(directory)).finishInstallation();
            PinnedFiles.releaseAll(TestOwnership.of(directory));
            starting.start(directory);
        } catch (IOException | ReplicationException | StorageException e) {
            if (starting.isAlive()) {
                timeline.count(FaultKind.RESTORE_FAILED);
                requireDamage("cannot restore its checkpoint: " + e.getMessage());
                stop();
                requestSnapshot(-1);
            }
        }
    }

    /// Replaces the files by a peer's checkpoint at or above this index. A running replica keeps running, and voting,
    /// until that checkpoint is pinned. A later leader may need only a lower index.
    void requestSnapshot(long index) {
        snapshotIndexMin = needsSnapshot ? Math.min(snapshotIndexMin, index) : index;
        if (!needsSnapshot) {
            needsSnapshot = true;
            timeline.note(node, "needs a snapshot");
            fetchSnapshot(crashes);
        }
    }

    /// Tries until a snapshot is installed or the broker crashes.
    private void fetchSnapshot(int crashesBefore) {
        SnapshotTransfer transfer = SnapshotTransfer.begin(simulation, node, snapshotIndexMin);
        timeline.after(timeline.millis(100, 700), () -> {
            if (crashes != crashesBefore) {
                return;
            }
            if (transfer != null && transfer.isReady(store.base().index())) {
                install(transfer);
            } else {
                fetchSnapshot(crashesBefore);
            }
        });
    }

    private void install(SnapshotTransfer transfer) {
        timeline.note(node, "installs a snapshot of node " + transfer.sourceNode());
        if (simulation.hasFaults() && timeline.oneIn(2)) {
            crashBeforeWrite(1 + timeline.random.nextInt(80));
        }
        stop();
        Path directory = mount();
        try {
            transfer.install(directory);
        } catch (IOException | StorageException e) {
            if (running) {
                timeline.fail(Invariant.NO_INTERNAL_ERROR, "node " + node + " cannot install a snapshot: " + e);
            }
        }
        if (!running) {
            timeline.count(FaultKind.SNAPSHOT_INTERRUPTED);
            return;
        }
        timeline.count(FaultKind.SNAPSHOT_INSTALLED);
        SteppedReplica.onSnapshotInstalled(health);
        needsSnapshot = false;
        damaged = false;
        open(directory);
    }

    boolean needsSnapshot() {
        return needsSnapshot;
    }

    /// Restarts a replica that has stopped.
    void reopen() {
        stop();
        timeline.after(timeline.millis(20, 300), this::start);
    }

    /// Something happened that only a bit flip on this disk excuses.
    void requireDamage(String what) {
        timeline.note(node, what);
        if (!damaged) {
            timeline.fail(Invariant.NO_INTERNAL_ERROR, "node " + node + " has an intact disk and " + what);
        }
    }

    /// Whether a bit has been flipped since the last snapshot, even if it was repaired.
    boolean isDamaged() {
        return damaged;
    }

    /// @return whether there was such a file
    boolean flipBit(String suffix) {
        String place = disk.flipBit(suffix, timeline.random);
        if (place != null) {
            damaged = true;
            timeline.count(FaultKind.BIT_FLIP);
            timeline.note(node, "bit flip in " + place);
        }
        return place != null;
    }

    /// Plans a crash just before the disk write or fsync with this number, from 1; 0 cancels it.
    void crashBeforeWrite(int number) {
        writesToCrash = number;
    }

    private void beforeWrite() {
        if (writesToCrash > 0 && --writesToCrash == 0) {
            timeline.count(FaultKind.CRASH_BETWEEN_WRITES);
            timeline.note(node, "crashes between two writes");
            boolean powerLoss = timeline.oneIn(2);
            crash(powerLoss);
            if (!powerLoss) {
                // The next process sees what the killed one did not flush, and may rely on it.
                timeline.after(timeline.millis(300, 1500), this::maybeLosePower);
            }
        }
    }

    private void maybeLosePower() {
        if (simulation.hasFaults() && timeline.oneIn(2)) {
            crash(true);
        }
    }

    /// Kills the process and plans the restart.
    void crash(boolean powerLoss) {
        if (!running) {
            return;
        }
        stop();
        crashes++;
        needsSnapshot = false;
        timeline.count(powerLoss ? FaultKind.POWER_LOSS : FaultKind.PROCESS_KILLED);
        timeline.note(node, powerLoss ? "loses power" : "is killed");
        countRepairs();
        health = new ReplicaHealth();
        if (powerLoss && disk.losePower(timeline.random)) {
            timeline.count(FaultKind.UNFLUSHED_FILE_DATA_LOST);
        }
        if (powerLoss && store.losePower(timeline.random)) {
            timeline.count(FaultKind.UNFLUSHED_LOG_ENTRIES_LOST);
        }
        timeline.after(timeline.millis(10, timeline.oneIn(4) ? 4000 : 600), this::start);
    }

    /// Called once for each [ReplicaHealth]: at a crash and at the end.
    void countRepairs() {
        for (long i = health.status().repairedRecords(); i > 0; i--) {
            timeline.count(FaultKind.RECORD_REPAIRED);
        }
    }

    private void stop() {
        running = false;
        process = null;
        disk.unmount();
    }
}
