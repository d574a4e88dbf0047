package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import org.awaitility.Awaitility;

/// Publishes numbered messages from a thread of its own and remembers the sequence that each acknowledgement named.
///
/// With retries, a message whose fate is unknown is sent again under the same `msg-id` until it is acknowledged, so
/// that every number given out ends up stored once. Without, a message is sent once and may stay unacknowledged.
final class AckedPublisher implements AutoCloseable {
    private static final int WINDOW = 64;
    private static final Duration ACK_LIMIT = Duration.ofSeconds(5);
    private final Connection connection;
    private final String subject;
    private final boolean retry;
    private final IntUnaryOperator sizeOfId;
    private final Semaphore window = new Semaphore(WINDOW);
    private final Map<Integer, Long> acked = new ConcurrentSkipListMap<>();
    private final Thread thread;
    private volatile boolean running = true;
    private volatile Duration pause = Duration.ZERO;
    private volatile String lastError = "none";
    private int next;

    AckedPublisher(List<Integer> ports, String station, int firstId, boolean retry) {
        this(ports, station, firstId, retry, _ -> 256);
    }

    AckedPublisher(List<Integer> ports, String station, int firstId, boolean retry, IntUnaryOperator sizeOfId) {
        this.sizeOfId = sizeOfId;
        this.connection = RawClient.connect(ports);
        this.subject = station + "$1.final";
        this.retry = retry;
        this.next = firstId;
        this.thread = Thread.ofPlatform().daemon().name("publisher-" + station).start(this::publish);
    }

    private void publish() {
        try {
            JetStream stream = connection.jetStream();
            while (running && !Thread.currentThread().isInterrupted()) {
                if (window.tryAcquire(100, TimeUnit.MILLISECONDS)) {
                    send(stream, next++);
                    Thread.sleep(pause);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(JetStream stream, int id) {
        NatsMessage message = NatsMessage.builder()
                .subject(subject)
                .headers(new Headers().add("msg-id", subject + id))
                .data(RawClient.payload(id, sizeOfId.applyAsInt(id)))
                .build();
        CompletableFuture<PublishAck> sent;
        try {
            sent = stream.publishAsync(message).orTimeout(ACK_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (RuntimeException e) {
            sent = CompletableFuture.failedFuture(e); // the client is between two servers
        }
        sent.whenComplete((ack, fault) -> {
            if (fault != null) {
                lastError = fault.toString();
            }
            if (ack != null) {
                acked.put(id, ack.getSeqno());
                window.release();
            } else if (retry && running) {
                CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(() -> send(stream, id));
            } else {
                window.release();
            }
        });
    }

    /// Number → sequence, as acknowledged so far.
    Map<Integer, Long> acked() {
        return acked;
    }

    /// Waits for `count` further acks. A timeout reports the client's state and its last error.
    void awaitAcks(int count, String phase) {
        int before = acked.size();
        Awaitility.await(phase)
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(acked.size() - before)
                        .as(
                                "acks; %s to %s; last error: %s",
                                connection.getStatus(), connection.getConnectedUrl(), lastError)
                        .isGreaterThanOrEqualTo(count));
    }

    /// The first number that was not given out.
    int nextId() {
        return next;
    }

    /// Sets the pause after each message. At full speed the publisher takes the CPU from a node that is starting.
    void pace(Duration pause) {
        this.pause = pause;
    }

    /// Stops giving out numbers and waits for what is in flight.
    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join(5000);
        if (!window.tryAcquire(WINDOW, 60, TimeUnit.SECONDS) && retry) {
            throw new AssertionError((WINDOW - window.availablePermits()) + " messages stayed unacknowledged for 60 s");
        }
        running = false;
    }

    @Override
    public void close() {
        running = false;
        thread.interrupt();
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
