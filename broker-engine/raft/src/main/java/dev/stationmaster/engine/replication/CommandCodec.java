package dev.stationmaster.engine.replication;

import dev.stationmaster.engine.consumer.ConsumerConfigCodec;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgressCodec;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.PartitionCommand.AppendBatch;
import dev.stationmaster.engine.replication.PartitionCommand.AppendCopy;
import dev.stationmaster.engine.replication.PartitionCommand.BeginImport;
import dev.stationmaster.engine.replication.PartitionCommand.CreateStream;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMarkedConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMessage;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteStream;
import dev.stationmaster.engine.replication.PartitionCommand.FireSchedules;
import dev.stationmaster.engine.replication.PartitionCommand.ImportPart;
import dev.stationmaster.engine.replication.PartitionCommand.MoveConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.MoveStep;
import dev.stationmaster.engine.replication.PartitionCommand.OutboxDone;
import dev.stationmaster.engine.replication.PartitionCommand.Progress;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResetConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResolveDeadLetters;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreDone;
import dev.stationmaster.engine.replication.PartitionCommand.ResumePublishing;
import dev.stationmaster.engine.replication.PartitionCommand.SkipLost;
import dev.stationmaster.engine.replication.PartitionCommand.SkipMessages;
import dev.stationmaster.engine.replication.PartitionCommand.Tick;
import dev.stationmaster.engine.replication.PartitionCommand.UpdateStream;
import dev.stationmaster.engine.replication.PartitionCommand.UploadBegin;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommit;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCommand;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCopy;
import dev.stationmaster.engine.replication.PartitionCommand.UploadPart;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfigCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// Bytes of [PartitionCommand]s: `kind:u8 | version:u8 | fields`, and apart from them the payload, which only
/// messages and parts have. What stands here for a kind and version is on disks: a change is a new
/// version.
///
/// `Append` 1: `streamId:i64 | subjectLength:u16 | headerLength:i32 | subject | headers`.
///
/// Version 2 is there for what stores a message ([HeaderRules]): the same bytes, read by the rules of plain streams.
public final class CommandCodec {
    /// Longer subjects fit neither commands nor records.
    public static final int SUBJECT_BYTES_MAX = 0xFFFF;

    private static final byte[] NONE = new byte[0];
    private static final int VERSION = 1;
    private static final int PLAIN_VERSION = 2;

    /// What the versions of copies have above these two, but for early ones ([OriginCopy#early]).
    private static final int LATER = 2;

    /// For [HeaderRules#TIMED_STATION], with or without a copy.
    private static final int TIMED_VERSION = 5;

    /// For `FireSchedules` with a held schedule.
    private static final int HELD_VERSION = 6;

    /// For [HeaderRules#REPLAY].
    private static final int REPLAY_VERSION = 7;

    private static final int APPEND_FIXED = 2 + 8 + 2 + 4;

    private static final int APPEND = 1;
    private static final int CREATE_STREAM = 2;
    private static final int UPDATE_STREAM = 3;
    private static final int DELETE_STREAM = 4;
    private static final int PURGE_STREAM = 5;
    private static final int DELETE_MESSAGE = 6;
    private static final int PUT_CONSUMER = 7;
    private static final int DELETE_CONSUMER = 8;
    private static final int PROGRESS = 9;
    private static final int OUTBOX_DONE = 10;
    private static final int TICK = 11;
    private static final int UPLOAD_BEGIN = 12;
    private static final int UPLOAD_PART = 13;
    private static final int UPLOAD_COMMIT = 14;
    private static final int APPEND_COPY = 15;
    private static final int UPLOAD_COMMIT_COPY = 16;
    private static final int RESTORE_CONSUMER = 17;
    private static final int RESTORE_DONE = 18;
    private static final int DELETE_MARKED_CONSUMER = 19;
    private static final int MOVE_CONSUMER = 20;
    private static final int UPLOAD_COMMIT_COMMAND = 21;
    private static final int MOVE_STEP = 22;
    private static final int BEGIN_IMPORT = 23;
    private static final int IMPORT_PART = 24;
    private static final int RESUME_PUBLISHING = 25;
    private static final int APPEND_BATCH = 26;
    private static final int FIRE_SCHEDULES = 27;
    private static final int RESET_CONSUMER = 30;
    private static final int SKIP_LOST = 31;
    private static final int SKIP_MESSAGES = 32;
    private static final int RESOLVE_DEAD_LETTERS = 33;

    private CommandCodec() {}

    /// Whether [#read] knows this kind and version.
    public static boolean understands(int kind, int version) {
        return switch (version) {
            case VERSION ->
                (kind >= APPEND && kind <= FIRE_SCHEDULES) || (kind >= RESET_CONSUMER && kind <= RESOLVE_DEAD_LETTERS);
            case PLAIN_VERSION, TIMED_VERSION ->
                kind == APPEND || kind == APPEND_COPY || kind == UPLOAD_COMMIT || kind == UPLOAD_COMMIT_COPY;
            case HELD_VERSION -> kind == FIRE_SCHEDULES;
            case REPLAY_VERSION -> kind == APPEND || kind == UPLOAD_COMMIT;
            case VERSION + LATER, PLAIN_VERSION + LATER -> kind == APPEND_COPY || kind == UPLOAD_COMMIT_COPY;
            default -> false;
        };
    }

    /// How many bytes this subject has above [#SUBJECT_BYTES_MAX], 0 when it fits.
    public static int subjectBytesTooMany(String subject) {
        // A character is three bytes at most.
        return subject.length() <= SUBJECT_BYTES_MAX / 3 ? 0 : Math.max(0, utf8Length(subject) - SUBJECT_BYTES_MAX);
    }

    /// Whether a command of this kind puts a message, or a part of one, on the disk.
    public static boolean storesMessage(int kind) {
        return switch (kind) {
            case APPEND, APPEND_COPY, UPLOAD_BEGIN, UPLOAD_PART, UPLOAD_COMMIT, UPLOAD_COMMIT_COPY, IMPORT_PART -> true;
            case APPEND_BATCH, FIRE_SCHEDULES -> true;
            default -> false;
        };
    }

    /// What a command of this kind carries, for error messages.
    static String describe(int kind) {
        return switch (kind) {
            case CREATE_STREAM, UPDATE_STREAM, RESTORE_DONE -> "the stream configuration";
            case PUT_CONSUMER -> "the consumer configuration";
            case PURGE_STREAM -> "the purge filter";
            case PROGRESS -> "the consumer's progress record";
            default -> storesMessage(kind) ? "the message" : "the request";
        };
    }

    /// The part of a command that travels apart, not copied; empty for most.
    public static byte[] payload(PartitionCommand command) {
        return switch (command) {
            case Append append -> append.payload();
            case UploadPart part -> part.bytes();
            case ImportPart part -> part.bytes();
            case AppendCopy copy -> copy.payload();
            default -> NONE;
        };
    }

    /// Bytes that [#writeHeader] writes, or -1 where only [#header] knows.
    public static int headerLength(PartitionCommand command) {
        return command instanceof Append append
                ? APPEND_FIXED + utf8Length(append.subject()) + append.headers().length
                : -1;
    }

    /// Writes the header of an [Append], the hot path, without making an array.
    public static void writeHeader(PartitionCommand command, ByteBuffer out) {
        if (!(command instanceof Append append)) {
            throw new IllegalArgumentException("header of " + command.getClass().getSimpleName() + " has no length");
        }
        byte[] subject = append.subject().getBytes(StandardCharsets.UTF_8);
        if (subject.length > SUBJECT_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "subject of " + subject.length + " bytes exceeds the maximum of " + SUBJECT_BYTES_MAX);
        }
        out.put((byte) APPEND).put((byte) version(append)).putLong(append.streamId());
        out.putShort((short) subject.length).putInt(append.headers().length);
        out.put(subject).put(append.headers());
    }

    /// All of the command but its payload.
    public static byte[] header(PartitionCommand command) {
        if (command instanceof Append) {
            ByteBuffer out = ByteBuffer.allocate(headerLength(command));
            writeHeader(command, out);
            return out.array();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);
        try {
            write(command, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// Reads a command. Everything is copied out of the buffers, but for a payload that is a whole array: the command
    /// has that one.
    ///
    /// @throws IllegalArgumentException when the bytes are not a command
    public static PartitionCommand read(ByteBuffer header, ByteBuffer payload) {
        try {
            if (header.get(header.position()) == APPEND) {
                return readAppend(header, payload);
            }
            byte[] bytes = new byte[header.remaining()];
            header.get(bytes);
            return read(new DataInputStream(new ByteArrayInputStream(bytes)), payload);
        } catch (IOException | BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("a command is truncated or corrupt", e);
        }
    }

    private static Append readAppend(ByteBuffer header, ByteBuffer payload) {
        int kind = header.get() & 0xFF;
        int version = header.get() & 0xFF;
        requireVersion(kind, version);
        long streamId = header.getLong();
        byte[] subject = new byte[header.getShort() & 0xFFFF];
        int headerLength = header.getInt();
        header.get(subject);
        if (headerLength < 0 || headerLength > header.remaining()) {
            throw new IllegalArgumentException(
                    "command declares " + headerLength + " bytes of headers, but " + header.remaining() + " remain");
        }
        byte[] headers = headerLength == 0 ? NONE : new byte[headerLength];
        header.get(headers);
        return new Append(
                streamId, new String(subject, StandardCharsets.UTF_8), headers, rest(payload), rules(version));
    }

    private static void write(PartitionCommand command, DataOutputStream out) throws IOException {
        out.writeByte(kind(command));
        out.writeByte(version(command));
        out.writeLong(command.streamId());
        switch (command) {
            case Append _ -> throw new IllegalStateException("an append is written by writeHeader");
            case CreateStream create -> StreamConfigCodec.write(out, create.config());
            case UpdateStream update -> StreamConfigCodec.write(out, update.config());
            case DeleteStream _ -> {}
            case AppendBatch batch -> CommandLists.writeMessages(out, batch.messages());
            case FireSchedules fire -> CommandLists.writeFirings(out, fire.firings());
            case PurgeStream purge -> {
                Fields.writeText(out, purge.filter());
                out.writeLong(purge.beforeSequence());
                out.writeLong(purge.keep());
            }
            case DeleteMessage delete -> {
                out.writeLong(delete.sequence());
                out.writeBoolean(delete.erase());
            }
            case PutConsumer put -> {
                Fields.writeText(out, put.consumer());
                Fields.writeEnum(out, put.action());
                ConsumerConfigCodec.write(out, put.config());
            }
            case DeleteConsumer delete -> Fields.writeText(out, delete.consumer());
            case DeleteMarkedConsumer delete -> {
                Fields.writeText(out, delete.consumer());
                Fields.writeText(out, delete.mark());
            }
            case MoveConsumer move -> {
                Fields.writeText(out, move.consumer());
                move.position().write(out);
            }
            case ResetConsumer reset -> {
                Fields.writeText(out, reset.consumer());
                Fields.writeCount(out, reset.sequence());
            }
            case SkipLost skip -> {
                Fields.writeText(out, skip.consumer());
                Fields.writeCount(out, skip.sequence());
            }
            case SkipMessages skip -> {
                Fields.writeText(out, skip.consumer());
                Fields.writeEnum(out, skip.cause());
                ConsumerProgressCodec.writeRanges(out, skip.ranges());
            }
            case ResolveDeadLetters resolve -> {
                Fields.writeText(out, resolve.consumer());
                Fields.writeEnum(out, resolve.end());
                ConsumerProgressCodec.writeRanges(out, resolve.ranges());
            }
            case Progress progress -> {
                Fields.writeText(out, progress.consumer());
                ConsumerProgressCodec.write(out, progress.progress());
            }
            case OutboxDone done -> {
                out.writeInt(done.outboxIds().length);
                for (long id : done.outboxIds()) {
                    out.writeLong(id);
                }
            }
            case Tick _, ResumePublishing _ -> {}
            case MoveStep step -> {
                out.writeLong(step.epoch());
                Fields.writeEnum(out, step.step());
            }
            case BeginImport begin -> {
                out.writeLong(begin.epoch());
                out.writeLong(begin.createdNanos());
                StreamConfigCodec.write(out, begin.config());
            }
            case ImportPart part -> {
                out.writeLong(part.epoch());
                out.writeInt(part.checksum());
                out.writeInt(part.offset());
                out.writeInt(part.totalBytes());
            }
            case UploadBegin begin -> {
                out.writeLong(begin.uploadId());
                Fields.writeText(out, begin.subject());
                Fields.writeBytes(out, begin.headers());
                out.writeInt(begin.payloadLength());
            }
            case UploadCommitCommand commit -> out.writeLong(commit.uploadId());
            case UploadPart part -> out.writeLong(part.uploadId());
            case UploadCommit commit -> out.writeLong(commit.uploadId());
            case AppendCopy copy -> {
                writeCopy(out, copy.copy());
                Fields.writeText(out, copy.subject());
                Fields.writeBytes(out, copy.headers());
            }
            case UploadCommitCopy commit -> {
                out.writeLong(commit.uploadId());
                writeCopy(out, commit.copy());
            }
            case RestoreConsumer restore -> Fields.writeBytes(out, restore.image());
            case RestoreDone done -> {
                StreamConfigCodec.write(out, done.config());
                Fields.writeCount(out, done.firstSequence());
                Fields.writeCount(out, done.lastSequence());
                out.writeLong(done.lastTimeNanos());
                Fields.writeCount(out, done.marks().size());
                for (var mark : new TreeMap<>(done.marks()).entrySet()) {
                    Fields.writeText(out, mark.getKey());
                    Fields.writeCount(out, mark.getValue());
                }
            }
        }
    }

    private static PartitionCommand read(DataInputStream in, ByteBuffer payload) throws IOException {
        int kind = in.readUnsignedByte();
        int version = in.readUnsignedByte();
        requireVersion(kind, version);
        long streamId = in.readLong();
        return switch (kind) {
            case CREATE_STREAM -> new CreateStream(streamId, StreamConfigCodec.read(in));
            case UPDATE_STREAM -> new UpdateStream(streamId, StreamConfigCodec.read(in));
            case APPEND_BATCH -> new AppendBatch(streamId, CommandLists.readMessages(in));
            case FIRE_SCHEDULES -> new FireSchedules(streamId, CommandLists.readFirings(in, version == HELD_VERSION));
            case DELETE_STREAM -> new DeleteStream(streamId);
            case PURGE_STREAM -> new PurgeStream(streamId, Fields.readText(in), in.readLong(), in.readLong());
            case DELETE_MESSAGE -> new DeleteMessage(streamId, in.readLong(), in.readBoolean());
            case PUT_CONSUMER -> {
                String name = Fields.readText(in);
                PartitionCommand.Action action = Fields.readEnum(in, PartitionCommand.Action.class);
                yield new PutConsumer(streamId, name, ConsumerConfigCodec.read(in), action);
            }
            case DELETE_CONSUMER -> new DeleteConsumer(streamId, Fields.readText(in));
            case DELETE_MARKED_CONSUMER -> new DeleteMarkedConsumer(streamId, Fields.readText(in), Fields.readText(in));
            case MOVE_CONSUMER -> new MoveConsumer(streamId, Fields.readText(in), ConsumerPosition.read(in));
            case SKIP_LOST -> new SkipLost(streamId, Fields.readText(in), Fields.readCount(in));
            case SKIP_MESSAGES ->
                new SkipMessages(
                        streamId,
                        Fields.readText(in),
                        Fields.readEnum(in, RemovalCause.class),
                        ConsumerProgressCodec.readRanges(in));
            case RESOLVE_DEAD_LETTERS ->
                new ResolveDeadLetters(
                        streamId,
                        Fields.readText(in),
                        Fields.readEnum(in, Disposition.class),
                        ConsumerProgressCodec.readRanges(in));
            case RESET_CONSUMER -> new ResetConsumer(streamId, Fields.readText(in), Fields.readCount(in));
            case PROGRESS -> new Progress(streamId, Fields.readText(in), ConsumerProgressCodec.read(in));
            case OUTBOX_DONE -> new OutboxDone(readLongs(in));
            case TICK -> new Tick();
            case MOVE_STEP -> new MoveStep(streamId, in.readLong(), Fields.readEnum(in, PartitionCommand.Step.class));
            case BEGIN_IMPORT -> new BeginImport(streamId, in.readLong(), in.readLong(), StreamConfigCodec.read(in));
            case IMPORT_PART ->
                new ImportPart(streamId, in.readLong(), in.readInt(), in.readInt(), in.readInt(), rest(payload));
            case RESUME_PUBLISHING -> new ResumePublishing(streamId);
            case UPLOAD_BEGIN ->
                new UploadBegin(streamId, in.readLong(), Fields.readText(in), Fields.readBytes(in), in.readInt());
            case UPLOAD_COMMIT_COMMAND -> new UploadCommitCommand(streamId, in.readLong());
            case UPLOAD_PART -> new UploadPart(streamId, in.readLong(), rest(payload));
            case UPLOAD_COMMIT -> new UploadCommit(streamId, in.readLong(), rules(version));
            case APPEND_COPY ->
                new AppendCopy(
                        streamId,
                        readCopy(in, version),
                        Fields.readText(in),
                        Fields.readBytes(in),
                        rest(payload),
                        rules(version));
            case UPLOAD_COMMIT_COPY ->
                new UploadCommitCopy(streamId, in.readLong(), readCopy(in, version), rules(version));
            case RESTORE_CONSUMER -> new RestoreConsumer(streamId, Fields.readBytes(in));
            case RESTORE_DONE ->
                new RestoreDone(
                        streamId,
                        StreamConfigCodec.read(in),
                        Fields.readCount(in),
                        Fields.readCount(in),
                        in.readLong(),
                        readMarks(in));
            default -> throw new IllegalArgumentException("command of unknown kind " + kind);
        };
    }

    private static void writeCopy(DataOutputStream out, OriginCopy copy) throws IOException {
        Fields.writeText(out, copy.source());
        Fields.writeCount(out, copy.sequence());
        Fields.writeCount(out, copy.previous());
        out.writeLong(copy.timeNanos());
    }

    private static OriginCopy readCopy(DataInputStream in, int version) throws IOException {
        boolean early = version <= LATER;
        return new OriginCopy(Fields.readText(in), Fields.readCount(in), Fields.readCount(in), in.readLong(), early);
    }

    private static Map<String, Long> readMarks(DataInputStream in) throws IOException {
        Map<String, Long> marks = new TreeMap<>();
        for (int left = Fields.readSize(in, 1 << 20); left > 0; left--) {
            marks.put(Fields.readText(in), Fields.readCount(in));
        }
        return marks;
    }

    private static int version(PartitionCommand command) {
        if (command instanceof FireSchedules fire && CommandLists.holdsAny(fire.firings())) {
            return HELD_VERSION;
        }
        HeaderRules rules = switch (command) {
            case Append append -> append.rules();
            case AppendCopy copy -> copy.rules();
            case UploadCommit commit -> commit.rules();
            case UploadCommitCopy commit -> commit.rules();
            default -> HeaderRules.STATION;
        };
        if (rules == HeaderRules.REPLAY) {
            return REPLAY_VERSION;
        }
        if (rules == HeaderRules.TIMED_STATION) {
            return TIMED_VERSION;
        }
        int version = rules == HeaderRules.PLAIN ? PLAIN_VERSION : VERSION;
        return isLaterCopy(command) ? version + LATER : version;
    }

    private static boolean isLaterCopy(PartitionCommand command) {
        return switch (command) {
            case AppendCopy copy -> !copy.copy().early();
            case UploadCommitCopy commit -> !commit.copy().early();
            default -> false;
        };
    }

    private static HeaderRules rules(int version) {
        if (version == REPLAY_VERSION) {
            return HeaderRules.REPLAY;
        }
        if (version == TIMED_VERSION) {
            return HeaderRules.TIMED_STATION;
        }
        return version == PLAIN_VERSION || version == PLAIN_VERSION + LATER ? HeaderRules.PLAIN : HeaderRules.STATION;
    }

    private static int kind(PartitionCommand command) {
        return switch (command) {
            case Append _ -> APPEND;
            case AppendBatch _ -> APPEND_BATCH;
            case FireSchedules _ -> FIRE_SCHEDULES;
            case CreateStream _ -> CREATE_STREAM;
            case UpdateStream _ -> UPDATE_STREAM;
            case DeleteStream _ -> DELETE_STREAM;
            case PurgeStream _ -> PURGE_STREAM;
            case DeleteMessage _ -> DELETE_MESSAGE;
            case PutConsumer _ -> PUT_CONSUMER;
            case DeleteConsumer _ -> DELETE_CONSUMER;
            case DeleteMarkedConsumer _ -> DELETE_MARKED_CONSUMER;
            case MoveConsumer _ -> MOVE_CONSUMER;
            case SkipLost _ -> SKIP_LOST;
            case SkipMessages _ -> SKIP_MESSAGES;
            case ResolveDeadLetters _ -> RESOLVE_DEAD_LETTERS;
            case ResetConsumer _ -> RESET_CONSUMER;
            case Progress _ -> PROGRESS;
            case OutboxDone _ -> OUTBOX_DONE;
            case Tick _ -> TICK;
            case UploadBegin _ -> UPLOAD_BEGIN;
            case UploadCommitCommand _ -> UPLOAD_COMMIT_COMMAND;
            case UploadPart _ -> UPLOAD_PART;
            case UploadCommit _ -> UPLOAD_COMMIT;
            case AppendCopy _ -> APPEND_COPY;
            case UploadCommitCopy _ -> UPLOAD_COMMIT_COPY;
            case RestoreConsumer _ -> RESTORE_CONSUMER;
            case RestoreDone _ -> RESTORE_DONE;
            case MoveStep _ -> MOVE_STEP;
            case BeginImport _ -> BEGIN_IMPORT;
            case ImportPart _ -> IMPORT_PART;
            case ResumePublishing _ -> RESUME_PUBLISHING;
        };
    }

    private static void requireVersion(int kind, int version) {
        if (!understands(kind, version)) {
            throw new IllegalArgumentException("command of kind " + kind + " has unknown version " + version);
        }
    }

    private static long[] readLongs(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available() / 8) {
            throw new IOException(count + " IDs exceed the remaining " + in.available() + " bytes");
        }
        long[] values = new long[count];
        for (int i = 0; i < count; i++) {
            values[i] = in.readLong();
        }
        return values;
    }

    private static byte[] rest(ByteBuffer payload) {
        if (payload.hasArray() && payload.arrayOffset() == 0 && payload.remaining() == payload.array().length) {
            return payload.array();
        }
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return bytes;
    }

    /// Length in UTF-8 without making the bytes; subjects are ASCII nearly always.
    private static int utf8Length(String text) {
        int length = text.length();
        for (int i = 0; i < length; i++) {
            if (text.charAt(i) >= 0x80) {
                return text.getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return length;
    }
}
