package dev.stationmaster.desktop.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The complete lines that were appended to a log file since the previous read, across rotations.
///
/// A file is recognized by its first bytes, because rotation either renames it to `NAME.1` or copies and truncates it.
/// A rotation may split a line, so the rotated file and the current one are read as one stream.
final class LogLines implements Closeable {
    static final int LINE_BYTES_MAX = 16 << 10;
    private static final int HEAD_BYTES = 256;

    private final Path file;
    private final Deque<FileChannel> channels = new ArrayDeque<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(32 << 10).limit(0);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private byte[] head = new byte[0];
    private byte[] rotatedHead = new byte[0];
    private long offset;

    LogLines(Path file) {
        this.file = file;
    }

    /// Opens the files at the first byte that has not been read.
    void open() throws IOException {
        // The current file first: after a rotation between the two calls, both name the same content.
        Optional<FileChannel> current = tryOpen(file);
        current.ifPresent(channels::add);
        byte[] currentHead = headOf(current);
        Optional<FileChannel> rotated = tryOpen(file.resolveSibling(file.getFileName() + ".1"));
        rotated.ifPresent(channels::addFirst);
        byte[] olderHead = headOf(rotated);

        boolean isSameFile = startsWithHead(currentHead);
        if (rotated.isPresent()) {
            boolean isRead =
                    isSameFile || Arrays.equals(olderHead, rotatedHead) || Arrays.equals(olderHead, currentHead);
            rotated.get().position(isRead ? rotated.get().size() : startsWithHead(olderHead) ? offset : 0);
        }
        offset = isSameFile && current.isPresent() && current.get().size() >= offset ? offset : 0;
        if (current.isPresent()) {
            current.get().position(offset);
        }
        head = currentHead;
        rotatedHead = olderHead;
        if (head.length == 0 && current.isPresent()) {
            // Without a head, what is written from now on could not be recognized as read.
            channels.removeLast().close();
        }
    }

    /// Null at the end; an unfinished line is completed by a later read. Longer lines are truncated.
    @Nullable
    String next() throws IOException {
        while (buffer.hasRemaining() || fill()) {
            int start = buffer.position();
            int end = start;
            while (end < buffer.limit() && buffer.get(end) != '\n') {
                end++;
            }
            line.write(buffer.array(), start, Math.min(end - start, LINE_BYTES_MAX - line.size()));
            buffer.position(Math.min(end + 1, buffer.limit()));
            if (end < buffer.limit()) {
                String text = line.toString(UTF_8).stripTrailing();
                line.reset();
                return text;
            }
        }
        return null;
    }

    private boolean fill() throws IOException {
        while (!channels.isEmpty()) {
            int count = channels.getFirst().read(buffer.clear());
            buffer.flip();
            if (count > 0) {
                offset += channels.size() == 1 && head.length > 0 ? count : 0;
                return true;
            }
            channels.removeFirst().close();
        }
        return false;
    }

    private boolean startsWithHead(byte[] other) {
        return head.length > 0
                && other.length >= head.length
                && Arrays.equals(head, 0, head.length, other, 0, head.length);
    }

    private static byte[] headOf(Optional<FileChannel> channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES);
        if (channel.isPresent()) {
            channel.get().read(bytes, 0);
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private static Optional<FileChannel> tryOpen(Path path) throws IOException {
        try {
            return Optional.of(FileChannel.open(path));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        while (!channels.isEmpty()) {
            channels.removeFirst().close();
        }
    }
}
