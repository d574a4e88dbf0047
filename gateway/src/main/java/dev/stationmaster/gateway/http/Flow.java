package dev.stationmaster.gateway.http;

import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/// Lets a virtual thread wait until the caller has read what is on its way to him. Thread-safe.
final class Flow {
    private final Channel channel;
    private final Duration readerTime;

    Flow(Channel channel, Duration readerTime) {
        this.channel = channel;
        this.readerTime = readerTime;
    }

    /// Called by the event loop when the connection takes more, or is closed.
    synchronized void changed() {
        notifyAll();
    }

    /// @throws IOException when the caller left, or read nothing for the whole time; then the connection is
    ///     closed
    void await() throws IOException {
        try {
            awaitRoom();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while writing the response");
        }
        if (!channel.isActive()) {
            throw new IOException("the client disconnected before the response was complete");
        }
    }

    private synchronized void awaitRoom() throws IOException, InterruptedException {
        long unread = channel.bytesBeforeWritable();
        long end = System.nanoTime() + readerTime.toNanos();
        while (channel.isActive() && !channel.isWritable()) {
            long leftMillis = (end - System.nanoTime()) / 1_000_000 + 1;
            if (leftMillis > 1) {
                wait(leftMillis);
            } else if (channel.bytesBeforeWritable() < unread) {
                unread = channel.bytesBeforeWritable();
                end = System.nanoTime() + readerTime.toNanos();
            } else {
                channel.close();
                throw new IOException("the client has not read the response for " + readerTime.toSeconds() + " s");
            }
        }
    }
}
