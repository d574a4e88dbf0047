package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.ratis.SegmentFile.Scan;
import dev.stationmaster.engine.storage.FlushTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the committed entries in the files of an open Raft log, and repairs damage while the replica keeps running
/// and voting. An entry that Ratis still has in memory is written again. Otherwise the file is purged after a
/// checkpoint, and a follower that needs it gets a snapshot. [#run] is called by one thread at a time.
final class LogScrub {
    private static final Logger LOG = LoggerFactory.getLogger(LogScrub.class);

    private final GroupId group;
    private final Path directory;
    private final RaftLog log;
    private final LogReplica replica;
    private final LongConsumer purge;
    private final long intervalNanos;

    private volatile @Nullable Scan damaged;
    private volatile boolean urgent;
    private long nextIndex;
    private volatile long lastRunNanos = System.nanoTime();

    /// @param purge deletes the files before an index
    /// @param interval in which about one full file is read
    LogScrub(RaftFiles files, RaftLog log, LogReplica replica, LongConsumer purge, Duration interval) {
        this.group = files.group();
        this.directory = files.logDirectory();
        this.log = log;
        this.replica = replica;
        this.purge = purge;
        this.intervalNanos = interval.toNanos();
    }

    /// A read has failed, so the next run checks the whole log.
    void onReadFailed() {
        urgent = true;
    }

    Optional<LogProblem> problem() {
        return Optional.ofNullable(damaged)
                .map(scan -> new LogProblem(LogProblem.Kind.DAMAGED, "has a damaged Raft log: " + scan.describeEnd()));
    }

    /// Whether [#run] has work. From any thread.
    boolean isDue() {
        return damaged != null || urgent || System.nanoTime() - lastRunNanos >= intervalNanos;
    }

    void run() throws IOException {
        if (damaged == null && isDue()) {
            long budget = urgent ? Long.MAX_VALUE : RaftSettings.SEGMENT_BYTES / 2;
            nextIndex = urgent ? 0 : nextIndex;
            urgent = false;
            lastRunNanos = System.nanoTime();
            try {
                scrub(budget);
            } catch (FileSystemException e) {
                // A file that cannot be opened just now is not damaged.
                LOG.debug("[group {}] The scrub of the Raft log will be repeated: {}", group, e.toString());
            }
        }
        Scan known = damaged;
        if (known != null) {
            purge(known);
        }
    }

    private void scrub(long budgetBytes) throws IOException {
        // Entries that were committed before the listing are in these files, and are never truncated.
        long committed = Math.min(log.getLastCommittedIndex(), log.getFlushIndex());
        long from = Math.max(nextIndex, log.getStartIndex());
        long readBytes = 0;
        nextIndex = 0;
        for (SegmentFile file : SegmentFile.list(directory)) {
            if (readBytes >= budgetBytes) {
                nextIndex = file.firstIndex();
                return;
            }
            if (file.firstIndex() >= from && file.firstIndex() <= committed) {
                readBytes += verify(file, Math.min(committed, file.lastIndex()));
            }
        }
    }

    /// @return the number of bytes that were read
    private long verify(SegmentFile file, long lastIndex) throws FileSystemException {
        Scan scan = new Scan(file, file.firstIndex() - 1, 0, SegmentFile.Tail.DAMAGED);
        try {
            scan = file.scan(_ -> {});
            // Ratis may have closed the file and renamed it meanwhile.
            if (scan.lastIndex() < lastIndex && Files.exists(file.path())) {
                rewrite(scan, lastIndex);
                LOG.warn("[group {}] Repaired the Raft log from memory: {} was damaged", group, scan.describeEnd());
            }
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            if (Files.exists(file.path()) && file.firstIndex() >= log.getStartIndex()) {
                onDamaged(scan, e);
            }
        }
        return scan.validBytes();
    }

    private void rewrite(Scan scan, long lastIndex) throws IOException {
        try (SeekableByteChannel out = Files.newByteChannel(scan.file().path(), StandardOpenOption.WRITE)) {
            out.position(scan.validBytes());
            for (long index = scan.lastIndex() + 1; index <= lastIndex; index++) {
                LogEntryProto entry = log.get(index);
                if (entry == null) {
                    throw new IOException("entry " + index + " is not in memory");
                }
                ByteBuffer bytes = ByteBuffer.wrap(SegmentFile.encode(entry, out.position()));
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
            }
        }
        new FlushTarget(scan.file().path()).flush();
    }

    private void onDamaged(Scan scan, IOException cause) {
        LOG.error("[group {}] The Raft log is damaged at {}: {}", group, scan.describeEnd(), cause.getMessage());
        if (scan.file().isOpen()) {
            replica.onLogFailed("the Raft log cannot be repaired at " + scan.describeEnd());
        } else {
            damaged = scan;
        }
    }

    private void purge(Scan scan) {
        long next = scan.file().lastIndex() + 1;
        if (replica.durablePosition().index() >= next) {
            purge.accept(next);
            damaged = null;
            LOG.info("[group {}] Purged the damaged Raft log before entry {}, which a checkpoint covers", group, next);
        } else if (!Files.exists(scan.file().path())) {
            damaged = null;
        } else {
            replica.onCheckpointNeeded();
        }
    }
}
