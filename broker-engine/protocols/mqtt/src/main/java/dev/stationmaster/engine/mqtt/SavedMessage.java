package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/// The copy of a message that the default station may remove before an offline session returns. Its record is
/// `version:u8 | stationId:i64 | partition:i32 | sequence:i64 | time:i64`, the subject and the headers, each after a
/// length of `i32`, and the payload.
record SavedMessage(long stationId, StationMessage message) {
    static final String TABLE = "mqtt_backlog";

    private static final int VERSION = 1;
    private static final int FIXED_BYTES = 1 + 3 * Long.BYTES + 3 * Integer.BYTES;

    /// Matches the keys of all of a session's copies.
    static String filterOf(String name, SessionRecord session) {
        return prefixOf(name, session) + "+";
    }

    private static String prefixOf(String name, SessionRecord session) {
        return name + "/" + session.id() + "/";
    }

    /// Passes each record of the session, oldest first. Blocks.
    static void forEach(RecordTable table, String name, SessionRecord session, Consumer<StoredRecord> action) {
        RecordTable.Page page = new RecordTable.Page(List.of(), 0, false);
        while (!page.isLast()) {
            page = BlockingCalls.await(table.page(filterOf(name, session), page.through()));
            page.records().forEach(action);
        }
    }

    String keyIn(String name, SessionRecord session) {
        return prefixOf(name, session) + stationId + "-" + message.partition() + "-" + message.sequence();
    }

    /// A copy counts once the session's record says so. The session may have returned before that.
    boolean isCommitted(SessionRecord session) {
        SessionRecord.Saved saved = session.saved();
        return saved != null
                && (saved.stationId() != stationId
                        || message.sequence() <= saved.through(stationId, message.partition()));
    }

    byte[] toBytes() {
        byte[] subject = message.subject().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + subject.length + message.size())
                .put((byte) VERSION)
                .putLong(stationId)
                .putInt(message.partition())
                .putLong(message.sequence())
                .putLong(message.timeNanos())
                .putInt(subject.length)
                .put(subject)
                .putInt(message.headerBlock().length)
                .put(message.headerBlock())
                .put(message.payload())
                .array();
    }

    /// @throws StationException if it is damaged or of a later version
    static SavedMessage parse(StoredRecord stored) {
        ByteBuffer in = ByteBuffer.wrap(stored.value());
        int version = in.get();
        if (version != VERSION) {
            throw new StationException(
                    StationException.Kind.INVALID,
                    "record " + stored.key() + " has version " + version + ", but this node reads " + VERSION);
        }
        try {
            return new SavedMessage(
                    in.getLong(),
                    new StationMessage(
                            TopicAddress.DEFAULT_STATION,
                            in.getInt(),
                            in.getLong(),
                            in.getLong(),
                            new String(take(in, in.getInt()), StandardCharsets.UTF_8),
                            take(in, in.getInt()),
                            take(in, in.remaining())));
        } catch (BufferUnderflowException _) {
            throw new StationException(StationException.Kind.INVALID, "record " + stored.key() + " is not readable");
        }
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
