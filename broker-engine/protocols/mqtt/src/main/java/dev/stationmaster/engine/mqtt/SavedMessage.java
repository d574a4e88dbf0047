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
import org.jspecify.annotations.Nullable;

/// The copy of a message that the default station may remove before an offline session returns, or of one whose
/// station is deleted. Its record is
/// `version:u8 | stationId:i64 | partition:i32 | sequence:i64 | time:i64`, the subject and the headers, each after a
/// length of `i32`, and the payload. Version 2, for a deleted station, has its name and `share` before the subject.
///
/// @param share the shared filter whose message it is; `""` for the session's own subscriptions
record SavedMessage(long stationId, StationMessage message, String share) {
    static final String TABLE = "mqtt_backlog";

    private static final int VERSION = 1;
    private static final int DELETED_STATION_VERSION = 2;
    private static final int FIXED_BYTES = 1 + 3 * Long.BYTES + 3 * Integer.BYTES;

    SavedMessage(long stationId, StationMessage message) {
        this(stationId, message, "");
    }

    /// Matches the keys of all of a session's copies.
    static String filterOf(String name, String sessionId) {
        return prefixOf(name, sessionId) + "#";
    }

    /// Matches the keys of all sessions' copies from a deleted station.
    static String filterOfStation(long stationId) {
        return "+/+/" + stationId + "/+";
    }

    private static String prefixOf(String name, String sessionId) {
        return name + "/" + sessionId + "/";
    }

    /// Passes each record of the session, oldest first. Blocks.
    static void forEach(RecordTable table, String name, String sessionId, Consumer<StoredRecord> action) {
        RecordTable.Page page = new RecordTable.Page(List.of(), 0, false);
        while (!page.isLast()) {
            page = BlockingCalls.await(table.page(filterOf(name, sessionId), page.through()));
            page.records().forEach(action);
        }
    }

    String keyIn(String name, String sessionId) {
        if (isOfDefaultStation()) {
            return prefixOf(name, sessionId) + stationId + "-" + message.partition() + "-" + message.sequence();
        }
        String key = keyOf(name, sessionId, stationId, message.partition(), message.sequence());
        return share.isEmpty() ? key : key + "-" + MqttNames.filteredGroup(TopicFilter.parse(share));
    }

    /// The key of a copy from a deleted station for the session's own subscriptions.
    static String keyOf(String name, String sessionId, long stationId, int partition, long sequence) {
        return prefixOf(name, sessionId) + stationId + "/" + partition + "-" + sequence;
    }

    boolean isOfDefaultStation() {
        return message.station().equals(TopicAddress.DEFAULT_STATION);
    }

    /// A copy from the default station counts once the session's record says so. The session may have returned before
    /// that.
    boolean isCommitted(SessionRecord session) {
        return isCommitted(session.saved());
    }

    boolean isCommitted(SessionRecord.@Nullable Saved saved) {
        return saved != null
                && (saved.stationId() != stationId
                        || message.sequence() <= saved.through(stationId, message.partition()));
    }

    byte[] toBytes() {
        byte[] subject = message.subject().getBytes(StandardCharsets.UTF_8);
        List<byte[]> origin = isOfDefaultStation()
                ? List.of()
                : List.of(message.station().getBytes(StandardCharsets.UTF_8), share.getBytes(StandardCharsets.UTF_8));
        int originBytes =
                origin.stream().mapToInt(text -> Integer.BYTES + text.length).sum();
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + originBytes + subject.length + message.size())
                .put((byte) (origin.isEmpty() ? VERSION : DELETED_STATION_VERSION))
                .putLong(stationId)
                .putInt(message.partition())
                .putLong(message.sequence())
                .putLong(message.timeNanos());
        origin.forEach(text -> out.putInt(text.length).put(text));
        return out.putInt(subject.length)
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
        if (version != VERSION && version != DELETED_STATION_VERSION) {
            throw new StationException(
                    StationException.Kind.INVALID,
                    "record " + stored.key() + " has version " + version + ", but this node reads up to "
                            + DELETED_STATION_VERSION);
        }
        try {
            long stationId = in.getLong();
            int partition = in.getInt();
            long sequence = in.getLong();
            long timeNanos = in.getLong();
            String station = version == VERSION ? TopicAddress.DEFAULT_STATION : text(in);
            String share = version == VERSION ? "" : text(in);
            StationMessage message = new StationMessage(
                    station, partition, sequence, timeNanos, text(in), take(in, in.getInt()), take(in, in.remaining()));
            return new SavedMessage(stationId, message, share);
        } catch (BufferUnderflowException _) {
            throw new StationException(StationException.Kind.INVALID, "record " + stored.key() + " is not readable");
        }
    }

    private static String text(ByteBuffer in) {
        return new String(take(in, in.getInt()), StandardCharsets.UTF_8);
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
