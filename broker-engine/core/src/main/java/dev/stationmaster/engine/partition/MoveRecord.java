package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.replication.PartitionCommand.ImportPart;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What a data group remembers of the last move of one stream. It outlives the move and the stream, so that late
/// commands of an earlier driver change nothing. Part of the replicated state; confined to the group loop.
final class MoveRecord {
    private static final byte[] NONE = new byte[0];

    /// ```
    ///  source   SERVING → MARKED → FROZEN → SEALED → ABSENT       or back to SERVING
    ///  target   ABSENT → IMPORTING → IMPORTED → SERVING           or back to ABSENT
    /// ```
    /// Stored by name.
    enum Stage {
        SERVING,
        MARKED,
        FROZEN,
        SEALED,
        IMPORTING,
        IMPORTED,
        ABSENT,
        DELETED;

        boolean isFrozen() {
            return this == FROZEN || this == SEALED;
        }

        boolean isImport() {
            return this == IMPORTING || this == IMPORTED;
        }

        /// Whether commands for the stream belong in another group, now or soon.
        boolean isMoving() {
            return isFrozen() || isImport() || this == ABSENT;
        }
    }

    long epoch;
    Stage stage;

    /// See [StreamDirectories#of].
    long directoryEpoch;

    /// Group time at which the stream was last sealed. Its messages' times must not fall in a group that is behind.
    long timeFloorNanos;

    /// Nodes with a refused publish. Their later ones are refused too, so that none overtakes its repetition.
    final TreeSet<Integer> pausedOrigins = new TreeSet<>();

    /// Messages erased at the source during the move, which the target may have copied before.
    SequenceSet erased = new SequenceSet();

    long copiedThrough;
    long lostMessages;

    private byte[] page = NONE;
    private int pageChecksum;
    private int pageFilled;

    MoveRecord(Stage stage) {
        this.stage = stage;
    }

    void begin(long newEpoch, Stage first) {
        epoch = newEpoch;
        enter(first);
        copiedThrough = 0;
        lostMessages = 0;
    }

    /// Enters a stage at the start or end of a move.
    void enter(Stage next) {
        stage = next;
        erased = new SequenceSet();
        page = NONE;
        pageFilled = 0;
    }

    /// @return false if the part does not continue the page
    boolean tryAdd(ImportPart part) {
        if (part.offset() == 0) {
            page = new byte[part.totalBytes()];
            pageChecksum = part.checksum();
            pageFilled = 0;
        }
        if (part.checksum() != pageChecksum || part.totalBytes() != page.length || part.offset() != pageFilled) {
            return false;
        }
        System.arraycopy(part.bytes(), 0, page, pageFilled, part.bytes().length);
        pageFilled += part.bytes().length;
        return true;
    }

    /// Null while parts are missing.
    byte @Nullable [] takePage() {
        if (pageFilled < page.length) {
            return null;
        }
        byte[] whole = page;
        page = NONE;
        pageFilled = 0;
        return whole;
    }

    void write(DataOutput out) throws IOException {
        Fields.writeEnum(out, stage);
        Fields.writeCount(out, epoch);
        Fields.writeCount(out, directoryEpoch);
        out.writeLong(timeFloorNanos);
        Fields.writeCount(out, pausedOrigins.size());
        for (int origin : pausedOrigins) {
            Fields.writeCount(out, origin);
        }
        erased.write(out);
        Fields.writeCount(out, copiedThrough);
        Fields.writeCount(out, lostMessages);
        Fields.writeBytes(out, page);
        out.writeInt(pageChecksum);
        out.writeInt(pageFilled);
    }

    static MoveRecord read(DataInput in) throws IOException {
        MoveRecord move = new MoveRecord(Fields.readEnum(in, Stage.class));
        move.epoch = Fields.readCount(in);
        move.directoryEpoch = Fields.readCount(in);
        move.timeFloorNanos = in.readLong();
        for (int left = Fields.readSize(in, Byte.MAX_VALUE); left > 0; left--) {
            move.pausedOrigins.add(Fields.readSize(in, Integer.MAX_VALUE));
        }
        move.erased = SequenceSet.read(in);
        move.copiedThrough = Fields.readCount(in);
        move.lostMessages = Fields.readCount(in);
        move.page = Fields.readBytes(in);
        move.pageChecksum = in.readInt();
        move.pageFilled = in.readInt();
        return move;
    }
}
