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

    /// Written under `this`, and read without it because a write can hang.
    private volatile MarkRecord current;

    private volatile long committed;
    private volatile boolean dirty;
    private boolean closed;

    private HighWaterMark(Path path, RandomAccessFile file, MarkRecord initial) {
        this.path = path;
        this.file = file;
        this.current = initial;
        this.committed = initial.committed();
    }

    /// Stores `initial`, with the provenance of these files and of this boot.
    static HighWaterMark open(Path groupDirectory, MarkRecord initial) throws IOException {
        Path path = groupDirectory.resolve(FILE);
        Files.createDirectories(groupDirectory);
        RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
        try {
            if (file.length() == 0 || !Files.exists(groupDirectory.resolve(STAMP))) {
                WholeFile.write(groupDirectory.resolve(STAMP));
            }
            file.setLength(initial.encode().length);
            HighWaterMark mark = new HighWaterMark(path, file, initial);
            mark.write(initial.withProvenance(provenance(groupDirectory), Provenance.ofBoot()));
            mark.force();
            return mark;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    static long provenance(Path groupDirectory) throws IOException {
        return Provenance.ofFiles(groupDirectory.resolve(FILE), groupDirectory.resolve(STAMP));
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
        if (closed) {
            throw new IOException(path + " is closed");
        }
        write(change.apply(current));
    }

    private void write(MarkRecord next) throws IOException {
        file.seek(0);
        file.write(next.encode());
        current = next;
        dirty = true;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        file.close();
    }
}
