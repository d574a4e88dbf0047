package dev.stationmaster.engine.simulation.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// A regular file. After a power loss each unflushed write is kept, torn or lost.
final class FileInode implements Inode {
    private final Content durable = new Content();
    private final List<Change> unflushed = new ArrayList<>();
    private Content current = new Content();

    /// @param bytes null for a truncation to `offset`
    private record Change(int offset, byte[] bytes) {}

    private static final class Content {
        byte[] bytes = new byte[0];
        int size;

        void apply(Change change) {
            if (change.bytes == null) {
                Arrays.fill(bytes, Math.min(size, change.offset), size, (byte) 0);
                size = Math.min(size, change.offset);
                return;
            }
            int end = change.offset + change.bytes.length;
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length * 2));
            }
            System.arraycopy(change.bytes, 0, bytes, change.offset, change.bytes.length);
            size = Math.max(size, end);
        }

        Change asWrite() {
            return new Change(0, Arrays.copyOf(bytes, size));
        }
    }

    @Override
    public long size() {
        return current.size;
    }

    /// @return the number of bytes read, -1 at the end of the file
    int read(ByteBuffer target, long offset) {
        if (offset >= current.size) {
            return -1;
        }
        int count = (int) Math.min(target.remaining(), current.size - offset);
        target.put(current.bytes, (int) offset, count);
        return count;
    }

    int write(ByteBuffer source, long offset) {
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        change(new Change(Math.toIntExact(offset), bytes));
        return bytes.length;
    }

    void truncate(long size) {
        change(new Change(Math.toIntExact(size), null));
    }

    private void change(Change change) {
        current.apply(change);
        unflushed.add(change);
    }

    /// Bytes at the start of the file that have been flushed.
    int durableSize() {
        return Math.min(durable.size, current.size);
    }

    /// @param offset below [#durableSize]
    void flipBit(int offset, int bit) {
        current.bytes[offset] ^= (byte) (1 << bit);
        durable.bytes[offset] ^= (byte) (1 << bit);
    }

    @Override
    public void fsync() {
        unflushed.forEach(durable::apply);
        unflushed.clear();
    }

    @Override
    public boolean losePower(RandomGenerator random) {
        if (unflushed.isEmpty()) {
            return false;
        }
        int inOrder = random.nextInt(unflushed.size() + 1);
        boolean lost = inOrder < unflushed.size();
        boolean reordered = random.nextBoolean();
        for (int i = 0; i < unflushed.size(); i++) {
            Change change = unflushed.get(i);
            if (i < inOrder || (i > inOrder && reordered && random.nextBoolean())) {
                durable.apply(change);
            } else if (i == inOrder && change.bytes != null && change.bytes.length > 0) {
                byte[] torn = Arrays.copyOf(change.bytes, random.nextInt(change.bytes.length));
                durable.apply(new Change(change.offset, torn));
            }
        }
        unflushed.clear();
        current = new Content();
        current.apply(durable.asWrite());
        return lost;
    }
}
