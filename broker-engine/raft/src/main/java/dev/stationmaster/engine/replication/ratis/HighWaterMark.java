package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.StorageException;
import dev.stationmaster.engine.storage.WholeFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/// Records outside a replica's log how far it has acknowledged entries, so that a log that has lost its end is
/// noticed. It also keeps the replica's abstention across restarts. Thread-safe.
///
/// The file is overwritten before each acknowledgement and fsynced in the background. It is exact after a crash of the
/// process, and a lower bound after a power cut. It is not written through a channel, which an interrupt would close.
final class HighWaterMark implements Closeable {
    static final String FILE = "high-water-mark";
    private static final String STAMP = "created";

    private final Path path;
    private final RandomAccessFile file;

    /// Its lock is held during a renewal, and taken before `this`.
    private final Sentinel sentinel;

    /// Written under `this`, and read without it because a write can hang.
    private volatile MarkRecord current;

    private volatile long committed;
    private volatile boolean dirty;
    private volatile boolean changedSinceRenewal;
    private boolean closed;

    private HighWaterMark(Path groupDirectory, RandomAccessFile file, MarkRecord initial) {
        this.path = groupDirectory.resolve(FILE);
        this.file = file;
        this.sentinel = new Sentinel(groupDirectory);
        this.current = initial;
        this.committed = initial.committed();
    }

    /// Stores `initial`, with the provenance of these files and of this boot.
    static HighWaterMark open(Path groupDirectory, MarkRecord initial) throws IOException {
        Files.createDirectories(groupDirectory);
        RandomAccessFile file =
                new RandomAccessFile(groupDirectory.resolve(FILE).toFile(), "rw");
        try {
            if (file.length() == 0 || !Files.exists(groupDirectory.resolve(STAMP))) {
                WholeFile.write(groupDirectory.resolve(STAMP));
            }
            HighWaterMark mark = new HighWaterMark(groupDirectory, file, initial);
            mark.write(initial.withProvenance(provenance(groupDirectory), Provenance.ofBoot()));
            // After the write, so that a crash does not leave a shorter record padded with zeros.
            file.setLength(initial.encode().length);
            mark.force();
            mark.renewSentinel();
            return mark;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    static long provenance(Path groupDirectory) throws IOException {
        return Provenance.ofFiles(groupDirectory.resolve(FILE), groupDirectory.resolve(STAMP));
    }

    /// Whether the files in the directory are not those beside which `mark` was written, or have advanced since.
    static boolean isCopy(Path groupDirectory, MarkRecord mark) throws IOException {
        return mark.sentinel() == Provenance.UNKNOWN
                ? mark.files() != provenance(groupDirectory)
                : mark.sentinel() != new Sentinel(groupDirectory).identity();
    }

    MarkRecord current() {
        return current;
    }

    /// To be called before the entry is acknowledged.
    void onStored(long index) throws IOException {
        if (index > current.acknowledged()) {
            update(mark -> mark.withIndexes(Math.max(index, mark.acknowledged()), committed));
        }
    }

    /// To be called by one thread, before the entry is applied.
    void onCommitted(long index) throws IOException {
        committed = Math.max(committed, index);
        onStored(index);
    }

    /// To be called before a leader's entries replace those from `index` on.
    void onTruncating(long index) throws IOException {
        update(mark -> mark.withIndexes(Math.min(index - 1, mark.acknowledged()), committed));
    }

    void onVoteStored() {
        changedSinceRenewal = true;
    }

    void onTermLearned(long term) throws IOException {
        update(mark -> mark.withVotesUpTo(Math.max(term, mark.votedUpToTerm())));
        force();
    }

    void onRefilled(long lastIndex) throws IOException {
        committed = Math.min(committed, lastIndex);
        update(mark ->
                mark.withFlags(mark.flags() & ~MarkRecord.ENTRIES_LOST).withIndexes(mark.acknowledged(), committed));
        force();
    }

    /// The log is closed and durable.
    void onLogClosed() throws IOException {
        update(mark -> mark.withFlags(mark.flags() | MarkRecord.CLOSED).withIndexes(mark.acknowledged(), committed));
        renewSentinel();
        sync();
    }

    /// Whether a copy with the current sentinel can lack an acknowledgement or a vote.
    boolean needsRenewal() {
        return changedSinceRenewal;
    }

    /// Makes all earlier copies of the files recognizable. The mark names no sentinel while that is replaced, so a
    /// crash does not make the files look like a copy.
    void renewSentinel() throws IOException {
        synchronized (sentinel) {
            changedSinceRenewal = false;
            if (!sentinel.isSupported()) {
                return;
            }
            long recorded = current.sentinel();
            if (recorded != Provenance.UNKNOWN) {
                if (recorded != sentinel.identity()) {
                    // A copy was restored over the open files. The next start must see that.
                    return;
                }
                recordSentinel(Provenance.UNKNOWN);
                file.getFD().sync();
            }
            checkOpen();
            recordSentinel(sentinel.replace());
        }
    }

    private synchronized void recordSentinel(long identity) throws IOException {
        checkOpen();
        write(current.withSentinel(identity));
    }

    boolean needsSync() {
        return dirty || committed > current.committed();
    }

    /// The periodic fsync. It opens no file, so a shortage of descriptors does not stop the replica.
    void sync() throws IOException {
        if (committed > current.committed()) {
            update(mark -> mark.withIndexes(mark.acknowledged(), committed));
        }
        if (dirty) {
            dirty = false;
            file.getFD().sync();
        }
    }

    /// Unlike [#sync], this also flushes the drive's cache on macOS.
    void force() throws IOException {
        try {
            new FlushTarget(path).flush();
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private synchronized void update(UnaryOperator<MarkRecord> change) throws IOException {
        checkOpen();
        write(change.apply(current));
        changedSinceRenewal = true;
    }

    private synchronized void checkOpen() throws IOException {
        if (closed) {
            throw new IOException(path + " is closed");
        }
    }

    private void write(MarkRecord next) throws IOException {
        file.seek(0);
        file.write(next.encode());
        current = next;
        dirty = true;
    }

    /// Waits for a renewal, which would otherwise replace the sentinel of the reopened replica.
    @Override
    public void close() throws IOException {
        synchronized (sentinel) {
            synchronized (this) {
                closed = true;
                file.close();
            }
        }
    }
}
