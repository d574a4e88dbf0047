package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.storage.SnapshotFile;
import dev.stationmaster.engine.storage.StagedFiles;
import dev.stationmaster.metadata.TestOwnership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// One attempt to replace a broker's files by a peer's, with the product's [PinnedFiles] and [StagedFiles]. The source
/// keeps working between pinning and copying, and either side may crash. The chunks do not cross the simulated network,
/// because the product's download blocks its thread.
final class SnapshotTransfer implements StagedFiles.Source {
    private final SimulatedBroker source;
    private final BrokerProcess sourceProcess;

    /// The pinned checkpoint is at or above this index.
    private final long index;

    private PinnedFiles pinned;

    private SnapshotTransfer(SimulatedBroker source) {
        this.source = source;
        this.sourceProcess = source.process();
        this.index = sourceProcess.appliedIndex();
    }

    /// Has a reachable peer with an intact disk pin its next checkpoint.
    ///
    /// @return null when no such peer has reached `minimumIndex`
    static SnapshotTransfer begin(Simulation simulation, int receiver, long minimumIndex) {
        List<SimulatedBroker> sources = simulation.brokers.stream()
                .filter(peer -> peer.node != receiver && peer.process() != null && !peer.isDamaged())
                .filter(peer -> !simulation.network.isBlocked(peer.node, receiver))
                .filter(peer -> peer.process().appliedIndex() >= Math.max(0, minimumIndex))
                .toList();
        if (sources.isEmpty()) {
            return null;
        }
        SnapshotTransfer transfer = new SnapshotTransfer(simulation.timeline.oneOf(sources));
        String name = Long.toString(simulation.timeline.steps());
        transfer.source.ifUp(process -> process.pinNextCheckpoint(name, files -> transfer.pinned = files));
        return transfer;
    }

    /// Whether the files are pinned, still there and intact, and leave no gap before the receiver's log.
    boolean isReady(long indexBeforeLog) {
        return pinned != null && index >= indexBeforeLog && sourceProcess.isAlive() && !source.isDamaged();
    }

    int sourceNode() {
        return source.node;
    }

    void install(Path directory) throws IOException {
        StagedFiles staged = new StagedFiles(TestOwnership.of(directory));
        staged.finishInstallation();
        staged.receive(pinned.files(), this, _ -> {});
        staged.install();
        sourceProcess.after(0, this::release);
    }

    private void release() {
        try {
            pinned.release();
        } catch (IOException e) {
            if (sourceProcess.isAlive()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public byte[] readChunk(int file, long offset) throws IOException {
        return pinned.readChunk(file, offset);
    }

    @Override
    public boolean chunkMatches(int file, long offset, byte[] digest) throws IOException {
        return Arrays.equals(digest, SnapshotFile.digest(readChunk(file, offset)));
    }
}
