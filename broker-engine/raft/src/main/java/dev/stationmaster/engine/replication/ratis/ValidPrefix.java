package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ratis.SegmentFile.Scan;
import dev.stationmaster.engine.replication.ratis.SegmentFile.Tail;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.ObsoleteFiles;
import dev.stationmaster.metadata.FileReplacement;
import dev.stationmaster.metadata.SharingViolations;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// The part of a closed Raft log that is intact and continues the replica's checkpoint.
///
/// ```
///   obsolete    kept                   invalid
///   [--x--]     [-----][--C--][---x    ---][-----]      C: checkpoint, x: damage
/// ```
/// Damage in files that the checkpoint covers costs nothing. As Raft prescribes for a snapshot, the whole log is
/// obsolete if it ends before the checkpoint or conflicts with it.
final class ValidPrefix {
    private final Path directory;
    private final Position checkpoint;
    private final List<Scan> obsolete = new ArrayList<>();
    private final List<Scan> kept = new ArrayList<>();
    private final List<SegmentFile> invalid = new ArrayList<>();

    private Position lastEntry = Position.NONE;
    private boolean conflicts;
    private byte[] configuration = new byte[0];
    private byte[] latestConfiguration = new byte[0];

    private ValidPrefix(Path directory, Position checkpoint) {
        this.directory = directory;
        this.checkpoint = checkpoint;
    }

    /// Reads the whole log, and changes nothing.
    static ValidPrefix read(Path directory, Position checkpoint) throws IOException {
        ValidPrefix prefix = new ValidPrefix(directory, checkpoint);
        for (SegmentFile file : SegmentFile.list(directory)) {
            prefix.add(file);
        }
        return prefix;
    }

    private void add(SegmentFile file) throws IOException {
        if (!kept.isEmpty() && !kept.getLast().isFollowedBy(file)) {
            if (file.firstIndex() > checkpoint.index() + 1) {
                invalid.add(file);
                return;
            }
            obsolete.addAll(kept);
            kept.clear();
            lastEntry = Position.NONE;
        }
        kept.add(file.scan(this::onEntry));
    }

    private void onEntry(LogEntryProto entry) {
        lastEntry = new Position(entry.getTerm(), entry.getIndex());
        conflicts |= entry.getIndex() == checkpoint.index()
                ? entry.getTerm() != checkpoint.term()
                : entry.getIndex() > checkpoint.index() && entry.getTerm() < checkpoint.term();
        if (entry.hasConfigurationEntry()) {
            latestConfiguration = entry.toByteArray();
            configuration = entry.getIndex() <= checkpoint.index() ? latestConfiguration : configuration;
        }
    }

    /// The index of the first entry; that after the checkpoint if there is none.
    long firstIndex() {
        return kept.isEmpty() ? checkpoint.index() + 1 : kept.getFirst().file().firstIndex();
    }

    /// Whether entries are missing between the checkpoint and the log.
    boolean startsAfterCheckpoint() {
        return !conflicts && firstIndex() > checkpoint.index() + 1;
    }

    private boolean isSuperseded() {
        return conflicts || lastEntry.index() < checkpoint.index();
    }

    /// The last position of checkpoint and log together.
    Position last() {
        return isSuperseded() ? checkpoint : lastEntry;
    }

    /// The highest index that the disk has preserved, including entries that the checkpoint overrules.
    long preservedIndex() {
        return Math.max(checkpoint.index(), lastEntry.index());
    }

    Tail tail() {
        if (!invalid.isEmpty()) {
            return Tail.DAMAGED;
        }
        return kept.isEmpty() ? Tail.INTACT : kept.getLast().tail();
    }

    /// Names the first entry that is missing or invalid.
    String describeEnd() {
        return kept.isEmpty()
                ? "entry " + firstIndex() + " in " + directory
                : kept.getLast().describeEnd();
    }

    /// The last configuration entry up to the checkpoint; empty if the log does not prove which that is.
    byte[] configuration() {
        return isSuperseded() || !obsolete.isEmpty() ? new byte[0] : configuration;
    }

    /// The last configuration entry, committed or not.
    Optional<LogEntryProto> latestConfiguration() {
        return isSuperseded() ? Optional.empty() : ConfigurationFile.decode(latestConfiguration);
    }

    /// Saves the files that [#truncate] would take entries from.
    void setInvalidAside(Path aside) throws IOException {
        if (tail() == Tail.INTACT) {
            return;
        }
        ObsoleteFiles.reclaim(aside);
        Files.createDirectories(aside);
        Path damaged = kept.getLast().file().path();
        Files.copy(damaged, aside.resolve(damaged.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        for (SegmentFile segment : invalid.reversed()) {
            Path file = segment.path();
            FileReplacement.move(file, aside.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /// Leaves exactly this prefix in the directory, durably. The next start completes an interrupted call.
    ///
    /// @param durableIndex later entries may be in the page cache only
    void truncate(long durableIndex) throws IOException {
        delete(obsolete.stream().map(Scan::file).toList());
        delete(invalid.reversed());
        if (isSuperseded()) {
            delete(kept.reversed().stream().map(Scan::file).toList());
            return;
        }
        delete(kept.stream().filter(Scan::isEmpty).map(Scan::file).toList());
        for (Scan scan : kept) {
            if (!scan.isEmpty()) {
                finish(scan, durableIndex);
            }
        }
    }

    private void finish(Scan scan, long durableIndex) throws IOException {
        SegmentFile file = scan.file();
        boolean unflushed = file.isOpen() && scan.lastIndex() > durableIndex;
        if (unflushed || scan.tail() != Tail.INTACT) {
            try (RandomAccessFile out = new RandomAccessFile(file.path().toFile(), "rw")) {
                out.setLength(scan.validBytes());
                // After a failed fsync Linux marks the pages clean, so only another write takes them to the disk.
                out.write(file.read());
                out.getFD().sync();
            }
        }
        boolean staysOpen = file.isOpen() && scan.equals(kept.getLast());
        if (!staysOpen && file.lastIndex() != scan.lastIndex()) {
            FileReplacement.move(file.path(), file.closedName(scan.lastIndex()));
        }
        if (unflushed || scan.tail() != Tail.INTACT) {
            new FlushTarget(directory).flush();
        }
    }

    private void delete(List<SegmentFile> files) throws IOException {
        for (SegmentFile file : files) {
            // Ratis would load a leftover, so this deletion cannot be deferred.
            SharingViolations.retry(() -> Files.deleteIfExists(file.path()));
            new FlushTarget(directory).flush();
        }
    }
}
