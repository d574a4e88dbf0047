package dev.stationmaster.engine.jsapi.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.compression.SnappyFrameEncoder;
import java.io.ByteArrayOutputStream;
import tools.jackson.databind.node.ObjectNode;

/// Writes the format that [NatsArchiveReader] describes. Snappy's framing is a subset of S2. Not thread-safe.
final class NatsArchiveWriter implements ArchiveWriter {
    private static final int BLOCK_BYTES = 32 * 1024;
    private static final byte[] EMPTY = {};

    private final ObjectNode state;
    private final ByteArrayOutputStream uncompressed = new ByteArrayOutputStream();
    private final EmbeddedChannel compressor = new EmbeddedChannel(new SnappyFrameEncoder());

    NatsArchiveWriter(ObjectNode state) {
        this.state = state.deepCopy();
    }

    @Override
    public byte[] head(StreamArchive.Head head) {
        uncompressed.writeBytes(NatsArchiveReader.MAGIC.getBytes(UTF_8));
        state.put("consumer_count", head.consumers().size());
        ObjectNode marks = state.putObject(NatsArchiveReader.MARKS_FIELD);
        head.marks().forEach(marks::put);
        writeFile(NatsArchiveReader.STATE_FILE, state, head.lastTimeNanos());
        for (byte[] image : head.consumers()) {
            ObjectNode consumer = ArchivedConsumer.toJson(image);
            String name = consumer.path("config").path("name").asString();
            writeFile(NatsArchiveReader.CONSUMERS + name, consumer, head.lastTimeNanos());
        }
        return compress();
    }

    @Override
    public byte[] message(StoredMessage message) {
        writeEntry(message);
        return uncompressed.size() < BLOCK_BYTES ? EMPTY : compress();
    }

    @Override
    public byte[] end() {
        writeEntry(new StoredMessage(0, 0, "", EMPTY, EMPTY));
        return compress();
    }

    private void writeFile(String name, ObjectNode content, long timeNanos) {
        writeEntry(
                new StoredMessage(0, timeNanos, name, EMPTY, content.toString().getBytes(UTF_8)));
    }

    private void writeEntry(StoredMessage entry) {
        byte[] name = entry.subject().getBytes(UTF_8);
        Varints.write(uncompressed, name.length);
        Varints.writeSigned(uncompressed, entry.timeNanos());
        Varints.write(uncompressed, entry.sequence());
        Varints.write(uncompressed, entry.headers().length);
        Varints.write(uncompressed, entry.payload().length);
        uncompressed.writeBytes(name);
        uncompressed.writeBytes(entry.headers());
        uncompressed.writeBytes(entry.payload());
    }

    private byte[] compress() {
        compressor.writeOutbound(Unpooled.wrappedBuffer(uncompressed.toByteArray()));
        uncompressed.reset();
        ByteBuf frames = compressor.readOutbound();
        try {
            return ByteBufUtil.getBytes(frames);
        } finally {
            frames.release();
        }
    }
}
