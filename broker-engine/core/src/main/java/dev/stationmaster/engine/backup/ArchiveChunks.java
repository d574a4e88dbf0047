package dev.stationmaster.engine.backup;

import dev.stationmaster.engine.message.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The payloads of a series of requests as a stream, which ends at an empty one. Each request is confirmed when the
/// reader reaches it, so the sender is at most one chunk ahead. Any thread may offer; one thread reads.
final class ArchiveChunks extends InputStream {

    private static final long TIMEOUT_SECONDS = 60;

    private final BlockingQueue<Message> queue = new ArrayBlockingQueue<>(1);
    private final Consumer<String> confirm;
    private byte[] chunk = {};
    private int position;
    private @Nullable Message end;

    /// @param confirm responds to the given reply subject
    ArchiveChunks(Consumer<String> confirm) {
        this.confirm = confirm;
    }

    /// Returns false if the sender did not wait for the previous response.
    boolean offer(Message request) {
        return queue.offer(request);
    }

    @Override
    public int read() throws IOException {
        return hasBytes() ? chunk[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasBytes()) {
            return -1;
        }
        int count = Math.min(length, chunk.length - position);
        System.arraycopy(chunk, position, into, offset, count);
        position += count;
        return count;
    }

    private boolean hasBytes() throws IOException {
        if (position == chunk.length && end == null) {
            Message next = take();
            chunk = next.payload();
            position = 0;
            if (chunk.length == 0) {
                end = next;
            } else {
                confirm.accept(next.reply());
            }
        }
        return end == null;
    }

    private Message take() throws IOException {
        try {
            Message next = queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new IOException("no data was received for " + TIMEOUT_SECONDS + " s");
            }
            return next;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    /// The reply subject for the result of the load: that of the empty request, or of the next one after a failure.
    Optional<String> awaitUnanswered() throws InterruptedException {
        return Optional.ofNullable(end == null ? queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS) : end)
                .map(Message::reply);
    }
}
