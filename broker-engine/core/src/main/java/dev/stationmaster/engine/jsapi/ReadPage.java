package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.partition.StoredMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The response to a [ReadRequest]. A leader without the stream responds with no bytes instead.
///
/// Layout: `streamId:i64 through:i64 last:i64`, then for each message `sequence:i64 time:i64` and its subject, headers
/// and payload, each after a length of `i32`.
///
/// @param through every matching message up to this sequence is on this page or before it
/// @param last the stream's last sequence
public record ReadPage(long streamId, long through, long last, List<StoredMessage> messages) {
    private static final int HEAD_BYTES = 3 * Long.BYTES;
    private static final int MESSAGE_BYTES = 2 * Long.BYTES + 3 * Integer.BYTES;

    /// What a message adds to a page, if its subject is ASCII.
    public static int sizeOf(StoredMessage message) {
        return MESSAGE_BYTES + message.subject().length() + message.headers().length + message.payload().length;
    }

    public byte[] toBytes() {
        List<byte[]> subjects = new ArrayList<>(messages.size());
        int size = HEAD_BYTES;
        for (StoredMessage message : messages) {
            subjects.add(message.subject().getBytes(StandardCharsets.UTF_8));
            size += MESSAGE_BYTES + subjects.getLast().length + message.headers().length + message.payload().length;
        }
        ByteBuffer out =
                ByteBuffer.allocate(size).putLong(streamId).putLong(through).putLong(last);
        for (int i = 0; i < messages.size(); i++) {
            StoredMessage message = messages.get(i);
            out.putLong(message.sequence()).putLong(message.timeNanos());
            out.putInt(subjects.get(i).length).put(subjects.get(i));
            out.putInt(message.headers().length).put(message.headers());
            out.putInt(message.payload().length).put(message.payload());
        }
        return out.array();
    }

    public static ReadPage parse(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long streamId = in.getLong();
        long through = in.getLong();
        long last = in.getLong();
        List<StoredMessage> messages = new ArrayList<>();
        while (in.hasRemaining()) {
            long sequence = in.getLong();
            long timeNanos = in.getLong();
            messages.add(new StoredMessage(
                    sequence, timeNanos, new String(field(in), StandardCharsets.UTF_8), field(in), field(in)));
        }
        return new ReadPage(streamId, through, last, messages);
    }

    private static byte[] field(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
