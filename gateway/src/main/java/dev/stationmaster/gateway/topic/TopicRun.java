package dev.stationmaster.gateway.topic;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Distinct topics in [TopicOrder], without an object for each. Immutable.
///
/// A block holds up to 128 topics, each as `shared:u16 | length:u16 | UTF-8 bytes`, where `shared` bytes are those of
/// the topic before it.
final class TopicRun {
    /// No character takes more than three bytes.
    static final int TOPIC_CHARS_MAX = 4_096;

    private static final int BLOCK_TOPICS = 128;

    private final List<byte[]> blocks = new ArrayList<>();
    private final long bytes;

    /// @param sorted may repeat a topic
    TopicRun(Iterator<String> sorted) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        byte[] previous = {};
        int count = 0;
        while (sorted.hasNext()) {
            byte[] topic = sorted.next().getBytes(StandardCharsets.UTF_8);
            int shared = Arrays.mismatch(previous, topic);
            if (shared < 0) {
                continue;
            }
            if (count++ % BLOCK_TOPICS == 0) {
                seal(block);
                shared = 0;
            }
            writeShort(block, shared);
            writeShort(block, topic.length - shared);
            block.write(topic, shared, topic.length - shared);
            previous = topic;
        }
        seal(block);
        this.bytes = blocks.stream().mapToLong(full -> full.length).sum();
    }

    private static void writeShort(ByteArrayOutputStream out, int value) {
        out.write(value >> 8);
        out.write(value);
    }

    private void seal(ByteArrayOutputStream block) {
        if (block.size() > 0) {
            blocks.add(block.toByteArray());
            block.reset();
        }
    }

    long bytes() {
        return bytes;
    }

    /// The topics that are not before this one.
    Iterator<String> from(String first) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (TopicOrder.compare(new Reader(middle, "").next(), first) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return new Reader(low, first);
    }

    private final class Reader implements Iterator<String> {
        private ByteBuffer in = ByteBuffer.allocate(0);
        private byte[] topic = new byte[64];
        private int nextBlock;
        private @Nullable String next;

        Reader(int block, String first) {
            nextBlock = block;
            do {
                next = decode();
            } while (next != null && TopicOrder.compare(next, first) < 0);
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public String next() {
            String current = next;
            if (current == null) {
                throw new NoSuchElementException();
            }
            next = decode();
            return current;
        }

        private @Nullable String decode() {
            if (!in.hasRemaining()) {
                if (nextBlock == blocks.size()) {
                    return null;
                }
                in = ByteBuffer.wrap(blocks.get(nextBlock++));
            }
            int shared = in.getShort();
            int length = shared + in.getShort();
            if (length > topic.length) {
                topic = Arrays.copyOf(topic, 2 * length);
            }
            in.get(topic, shared, length - shared);
            return new String(topic, 0, length, StandardCharsets.UTF_8);
        }
    }
}
