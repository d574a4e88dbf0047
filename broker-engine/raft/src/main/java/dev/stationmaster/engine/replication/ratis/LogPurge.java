package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Purges a Raft log, and deletes the files that Ratis could not: it ignores the failure and forgets them.
///
/// Leftovers are deleted oldest first, and further purges wait for them. The files then have no gap, so that after a
/// restart the leftovers are simply the start of the log. Ratis cannot open a log with a gap. Thread-safe.
final class LogPurge {
    private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);
    private static final long NONE = -1;

    private final RaftFiles files;
    private final RaftLogBase log;
    private final Lock lock;
    private final BooleanSupplier isClosing;
    private final AtomicLong requestedIndex = new AtomicLong(NONE);

    /// The last entry that leftovers can have.
    private final AtomicLong leftoverIndex = new AtomicLong(NONE);

    /// @param lock keeps the senders from reading entries
    LogPurge(RaftFiles files, RaftLogBase log, Lock lock, BooleanSupplier isClosing) {
        this.files = files;
        this.log = log;
        this.lock = lock;
        this.isClosing = isClosing;
    }

    /// Purges the files that end at or before `index`.
    void request(long index) {
        requestedIndex.accumulateAndGet(index, Math::max);
        if (!hasLeftovers()) {
            purge(index);
        }
    }

    boolean hasLeftovers() {
        return leftoverIndex.get() != NONE;
    }

    /// Deletes the leftovers, and then runs the purge that waited for them.
    void retry() {
        long index = leftoverIndex.get();
        try {
            deleteUpTo(index);
        } catch (IOException e) {
            LOG.debug("[group {}] Still cannot delete a purged Raft log file: {}", files.group(), e.toString());
            return;
        }
        if (leftoverIndex.compareAndSet(index, NONE) && !isClosing.getAsBoolean()) {
            purge(requestedIndex.get());
        }
    }

    private void purge(long index) {
        CompletableFuture<Long> deletion;
        lock.lock();
        try {
            deletion = log.purge(index);
        } finally {
            lock.unlock();
        }
        // Ratis has already dropped the files from its list; only their deletion is asynchronous.
        long purgedIndex = Math.min(index, log.getStartIndex() - 1);
        deletion.thenRun(() -> onPurged(purgedIndex));
    }

    private void onPurged(long index) {
        try {
            deleteUpTo(index);
        } catch (IOException e) {
            leftoverIndex.accumulateAndGet(index, Math::max);
            LOG.warn("[group {}] Cannot delete a purged Raft log file; will retry: {}", files.group(), e.toString());
        }
    }

    private void deleteUpTo(long index) throws IOException {
        for (SegmentFile file : SegmentFile.list(files.logDirectory())) {
            // Once this log is closed, the directory may belong to another.
            if (file.lastIndex() > index || isClosing.getAsBoolean()) {
                return;
            }
            Files.deleteIfExists(file.path());
        }
    }
}
