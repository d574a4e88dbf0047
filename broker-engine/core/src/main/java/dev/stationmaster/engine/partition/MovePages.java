package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.storage.IdLog;
import dev.stationmaster.engine.storage.SegmentRecord;
import dev.stationmaster.engine.stream.MessageIds;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamState;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The pages in which a moving stream is read from its source and written to its target. They are stored in the
/// target's log, so the format is part of the command `ImportPart`.
///
/// ```
///  page     after:u64 | item … | 0:u8 | through:u64          covers the sequences above `after`, up to `through`
///  MESSAGE  1:u8 | sequence | time:i64 | subject | headers | payload
///  LOST     2:u8                                             a message without an intact copy on any replica
///  ID       3:u8 | hash:16 bytes | sequence:u64 | time:i64
///  STATE    4:u8 | group time:i64 | stream state | erased sequences | consumers
/// ```
final class MovePages {
    private static final Logger LOG = LoggerFactory.getLogger(MovePages.class);

    /// A page ends with the sequence that passes this. Two parts hold it if the messages are small.
    private static final int PAGE_BYTES = 832 * 1024;

    private static final int END = 0;
    private static final int MESSAGE = 1;
    private static final int LOST = 2;
    private static final int ID = 3;
    private static final int STATE = 4;

    private MovePages() {}

    static byte[] readMessages(Partition source, long after, long throughMax) {
        return MoveProtocol.encode(out -> {
            out.writeLong(after);
            IdCursor ids = new IdCursor(source.files().ids(), after);
            IdLog.Entry id = ids.next();
            long through = after;
            while (through < throughMax && out.size() < PAGE_BYTES) {
                long message = source.nextMessage(through + 1);
                through = Math.min(message == 0 ? throughMax : message, throughMax);
                through = id == null ? through : Math.min(through, id.sequence());
                if (message == through) {
                    writeMessage(out, readUnlessLost(source, message));
                }
                if (id != null && id.sequence() == through) {
                    writeId(out, id);
                    id = ids.next();
                }
            }
            out.writeByte(END);
            out.writeLong(through);
        });
    }

    /// Reads the record, for its uncorrected time: the corrections move with the stream's state.
    private static @Nullable SegmentRecord readUnlessLost(Partition source, long sequence) {
        try {
            return Objects.requireNonNull(source.files().log().read(sequence), "a moving message has no record");
        } catch (DamagedRecordException e) {
            if (e.isAwaitingRepair()) {
                throw e;
            }
            return null;
        }
    }

    private static void writeMessage(DataOutput out, @Nullable SegmentRecord message) throws IOException {
        if (message == null) {
            out.writeByte(LOST);
            return;
        }
        out.writeByte(MESSAGE);
        Fields.writeCount(out, message.sequence());
        out.writeLong(message.timeNanos());
        Fields.writeText(out, message.subject());
        Fields.writeBytes(out, message.headers());
        Fields.writeBytes(out, message.payload());
    }

    private static void writeId(DataOutput out, IdLog.Entry id) throws IOException {
        out.writeByte(ID);
        out.writeLong(id.hashHigh());
        out.writeLong(id.hashLow());
        out.writeLong(id.sequence());
        out.writeLong(id.timeNanos());
    }

    static byte[] readState(Partition source, MoveRecord move) {
        return MoveProtocol.encode(out -> {
            out.writeLong(source.lastSequence());
            out.writeByte(STATE);
            out.writeLong(move.timeFloorNanos);
            source.state().write(out);
            move.erased.write(out);
            source.consumerTable().write(out);
            out.writeByte(END);
            out.writeLong(source.lastSequence());
        });
    }

    static long startOf(byte[] page) {
        return ByteBuffer.wrap(page).getLong();
    }

    /// Applies the page that follows the copy's last one.
    static Outcome write(byte[] page, Partition copy, MoveRecord move) {
        try {
            DataInput in = new DataInputStream(new ByteArrayInputStream(page, Long.BYTES, page.length - Long.BYTES));
            for (int item = in.readByte(); item != END; item = in.readByte()) {
                switch (item) {
                    case MESSAGE ->
                        copy.state()
                                .importMessage(
                                        Fields.readCount(in),
                                        in.readLong(),
                                        Fields.readText(in),
                                        Fields.readBytes(in),
                                        Fields.readBytes(in));
                    case LOST -> move.lostMessages++;
                    case ID ->
                        copy.state()
                                .importId(new MessageIds.Entry(
                                        in.readLong(), in.readLong(), in.readLong(), in.readLong()));
                    case STATE -> {
                        return writeState(in, copy, move);
                    }
                    default -> throw new IOException("unknown item " + item + " in a page of a moving stream");
                }
            }
            move.copiedThrough = in.readLong();
            return Outcome.Done.EMPTY;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Outcome writeState(DataInput in, Partition copy, MoveRecord move) throws IOException {
        long sealedNanos = in.readLong();
        StreamState source = StreamState.read(in, copy.files(), copy.files(), copy.consumerTable());
        copy.state().completeImport(source);
        long missing = source.messages() - copy.state().messages();
        if (missing < 0 || missing > move.lostMessages) {
            return new Outcome.Refused(MoveProtocol.BROKEN_COPY);
        }
        if (missing > 0) {
            LOG.warn(
                    "[stream {}] {} lost messages were left out of the move",
                    copy.config().name(),
                    missing);
        }
        StreamConfig config = copy.config();
        copy.files().limitTo(config.maxBytes());
        move.erased = SequenceSet.read(in);
        copy.consumerTable().read(in);
        if (missing > 0) {
            copy.ledgers().onImported(source);
        }
        for (ConsumerEntry consumer : copy.consumerTable().all()) {
            int replicas = consumer.config().replicas();
            if (replicas > config.replicas()
                    || (replicas != 0 && config.retention() != StreamConfig.Retention.LIMITS)) {
                consumer.update(consumer.config().withReplicas(config.replicas()));
            }
        }
        move.timeFloorNanos = sealedNanos;
        move.stage = MoveRecord.Stage.IMPORTED;
        return Outcome.Done.EMPTY;
    }
}
