package dev.stationmaster.engine.group;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.origin.OriginSessions;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.engine.storage.FileInUseException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checkpoints of one group (architecture.md#storage): the image is captured on the loop between two entries,
/// files are flushed
/// and the checkpoint written by the [Checkpointer], then old Raft log is let go. Confined to the group loop except
/// for [#durable].
final class GroupCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCheckpoints.class);
    private static final int IMAGE_VERSION = 2;

    /// Has the [AppliedHash] after the group time; written once that has begun.
    private static final int HASH_IMAGE_VERSION = 3;

    /// Has the whole [GroupTime], then whether a hash follows; written once an entry of version 2 was applied.
    private static final int CLOCK_IMAGE_VERSION = 4;

    /// Has no checksums of batches.
    private static final int FIRST_IMAGE_VERSION = 1;

    private static final long NANOS = TimeUnit.SECONDS.toNanos(30);

    /// Files are also flushed after this much log. The log's fsyncs, and so all publishers, would otherwise wait while
    /// a checkpoint writes everything at once.
    static final int LOG_BYTES_PER_FLUSH = 4 << 20;

    private final GroupLoop loop;
    private final CheckpointFile file;
    private final GroupMachine machine;
    private final OriginSessions sessions;
    private final EntryApplier applier;
    private final Checkpointer checkpointer;
    private final LogRetention retention;

    /// Written by the loop and the checkpointer, read by Ratis.
    private volatile Position durable = Position.NONE;

    private @Nullable ReplicatedLog log;
    private long appliedBytes;
    private long bytesAtLast;
    private long bytesAtFlush;
    private Position positionAtLast = Position.NONE;
    private long ticksAtLast;
    private boolean underWay;
    private boolean requested;
    private @Nullable Runnable afterNext;

    private long checkpointBytes;

    /// Run on the checkpointer after the next checkpoint, with its index, or with -1 if it was not written.
    private List<LongConsumer> observers = new ArrayList<>();

    GroupCheckpoints(
            GroupLoop loop,
            Path directory,
            GroupMachine machine,
            OriginSessions sessions,
            EntryApplier applier,
            Checkpointer checkpointer,
            LogRetention retention) {
        this.retention = retention;
        this.checkpointBytes = retention.checkpointBytes();
        this.loop = loop;
        this.file = new CheckpointFile(directory);
        this.machine = machine;
        this.sessions = sessions;
        this.applier = applier;
        this.checkpointer = checkpointer;
    }

    Position durable() {
        return durable;
    }

    /// Restores machine and sessions; the position that they stand at.
    Position restore() {
        try {
            Optional<CheckpointFile.Content> found = file.read();
            if (found.isEmpty()) {
                machine.startEmpty();
                return Position.NONE;
            }
            // Restoring deletes files that only the previous checkpoint names, so that one must never come back.
            file.makeDurable();
            CheckpointFile.Content content = found.get();
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.image()));
            int version = Fields.readVersion(in, CLOCK_IMAGE_VERSION, "the checkpoint image");
            applier.time().read(in, version >= CLOCK_IMAGE_VERSION);
            if (version >= CLOCK_IMAGE_VERSION ? in.readBoolean() : version == HASH_IMAGE_VERSION) {
                applier.hash().restore(in);
            }
            sessions.restore(in, version > FIRST_IMAGE_VERSION);
            machine.restore(in);
            durable = new Position(content.term(), content.index());
            positionAtLast = durable;
            return durable;
        } catch (IOException e) {
            throw new ReplicationException(
                    "the checkpoint of group " + loop.group() + " cannot be restored: " + e.getMessage(), e);
        }
    }

    void attach(ReplicatedLog openLog) {
        log = openLog;
        ticksAtLast = loop.ticker();
        if (durable.index() >= 0) {
            retention.onDurable(new LogRetention.Checkpoint(durable.index(), 0, ticksAtLast));
        }
    }

    void onApplied(int bytes) {
        appliedBytes += bytes;
        if (appliedBytes - bytesAtLast >= checkpointBytes) {
            begin();
        } else if (appliedBytes - bytesAtFlush >= LOG_BYTES_PER_FLUSH) {
            flushEarly();
        }
    }

    /// No checkpoint begins meanwhile: the system reports a failed write only once, so its own fsync would succeed.
    private void flushEarly() {
        if (underWay || loop.isBroken()) {
            return;
        }
        underWay = true;
        bytesAtFlush = appliedBytes;
        GroupMachine.FileFlush files = machine.takeGrownFiles();
        checkpointer.submit(() -> {
            try {
                var _ = flush(
                        files,
                        reason -> LOG.debug("[group {}] Left a file to the next checkpoint: {}", loop.group(), reason));
            } finally {
                loop.execute(() -> {
                    underWay = false;
                    beginIfAwaited();
                });
            }
        });
    }

    /// Has the next periodic check begin a checkpoint.
    void request() {
        requested = true;
    }

    /// Begins a checkpoint now, or after the one in progress. The observer runs on the checkpointer, before any file
    /// that
    /// the checkpoint names can be deleted, and gets the checkpoint's index, or -1 if it was not written.
    void request(LongConsumer observer) {
        observers.add(observer);
        requested = true;
        begin();
    }

    /// Whether a later [#check] will begin a checkpoint even if nothing more is applied.
    boolean isPending() {
        return requested || !loop.appliedPosition().equals(positionAtLast);
    }

    /// Begins a checkpoint that is due, and purges the log. Called periodically.
    void check() {
        checkpointBytes = retention.checkpointBytes();
        boolean changed = !loop.appliedPosition().equals(positionAtLast);
        if (requested || (changed && loop.ticker() - ticksAtLast >= NANOS)) {
            begin();
        }
        forget();
    }

    /// The log is closed: writes a checkpoint now, or after the one that is under way; `then` runs on the loop.
    void writeLast(Runnable then) {
        log = null;
        if (loop.appliedPosition().equals(durable)) {
            then.run();
            return;
        }
        afterNext = then;
        begin();
    }

    private void begin() {
        if (underWay || loop.isBroken() || loop.appliedPosition().index() < 0) {
            return;
        }
        underWay = true;
        requested = false;
        Position position = loop.appliedPosition();
        bytesAtLast = appliedBytes;
        bytesAtFlush = appliedBytes;
        positionAtLast = position;
        ticksAtLast = loop.ticker();
        byte[] image = image();
        GroupMachine.FileFlush files = machine.filesOfImage();
        LogRetention.Checkpoint mark = new LogRetention.Checkpoint(position.index(), appliedBytes, ticksAtLast);
        Runnable then = afterNext;
        afterNext = null;
        List<LongConsumer> waiting = observers;
        observers = new ArrayList<>();
        checkpointer.submit(() -> {
            boolean written = false;
            try {
                written = write(position, image, files);
                long index = written ? position.index() : -1;
                waiting.forEach(observer -> observer.accept(index));
            } finally {
                // Also after an error of the JVM: no other checkpoint begins before the loop knows that this one is
                // over.
                boolean succeeded = written;
                loop.execute(() -> onWritten(succeeded, mark, then));
            }
        });
    }

    private byte[] image() {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(16 * 1024);
            DataOutputStream out = new DataOutputStream(bytes);
            boolean hashed = applier.hash().isStarted();
            int version =
                    applier.time().isRecorded() ? CLOCK_IMAGE_VERSION : hashed ? HASH_IMAGE_VERSION : IMAGE_VERSION;
            out.writeByte(version);
            applier.time().write(out);
            if (version >= CLOCK_IMAGE_VERSION) {
                out.writeBoolean(hashed);
            }
            if (hashed) {
                applier.hash().writeImage(out);
            }
            sessions.writeImage(out);
            machine.writeImage(out);
            out.flush();
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /// On the checkpointer.
    private boolean write(Position position, byte[] image, GroupMachine.FileFlush files) {
        Consumer<String> postpone = reason ->
                LOG.warn("[group {}] Postponed the checkpoint at entry {}: {}", loop.group(), position.index(), reason);
        if (!flush(files, postpone)) {
            return false;
        }
        try {
            file.write(position.term(), position.index(), image);
        } catch (IOException | RuntimeException e) {
            // The one before is still whole: a full disk may have room again at the next try.
            LOG.error("[group {}] Failed to write the checkpoint at entry {}", loop.group(), position.index(), e);
            return false;
        }
        durable = position;
        LOG.debug("[group {}] checkpoint at entry {}, {} bytes", loop.group(), position.index(), image.length);
        return true;
    }

    /// Returns whether the files were fsynced. Any failure other than a file in use stops the replica.
    private boolean flush(GroupMachine.FileFlush files, Consumer<String> onFileInUse) {
        try {
            files.run();
            return true;
        } catch (FileInUseException e) {
            onFileInUse.accept(String.valueOf(e.getMessage()));
            return false;
        } catch (IOException | RuntimeException | Error e) {
            LOG.error("[group {}] Failed to fsync the files of its streams", loop.group(), e);
            // What was written may be lost, and a second flush would not tell.
            loop.onLogFailed("fsync failed: " + e.getMessage());
            return false;
        }
    }

    private void onWritten(boolean written, LogRetention.Checkpoint mark, @Nullable Runnable then) {
        underWay = false;
        if (written) {
            machine.onCheckpointDurable();
            retention.onDurable(mark);
            forget();
        } else {
            // Counts as a change, so that it is tried again even if nothing is applied.
            positionAtLast = Position.NONE;
        }
        if (then != null) {
            then.run();
        }
        beginIfAwaited();
    }

    private void beginIfAwaited() {
        if (afterNext != null || !observers.isEmpty()) {
            begin();
        }
    }

    /// Lets go of log that no follower needs any more.
    private void forget() {
        ReplicatedLog open = log;
        if (open == null) {
            return;
        }
        long upTo = retention.nextPurgeIndex(open.neededByFollowers(), appliedBytes, loop.ticker());
        if (upTo >= 0) {
            open.forgetUpTo(upTo);
        }
    }
}
