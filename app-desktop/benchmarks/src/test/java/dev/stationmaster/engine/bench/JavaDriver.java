package dev.stationmaster.engine.bench;

import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.IterableConsumer;
import io.nats.client.JetStream;
import io.nats.client.Message;
import io.nats.client.Nats;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// The Java client, as a user would.
record JavaDriver(ServerKind kind, Connection connection) implements Driver {
    private static final int BATCH = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// For an asynchronous publish. A server that fsyncs each message needs 4,000 fsyncs to reach the end of a window.
    private static final Duration ACK_TIMEOUT = Duration.ofMinutes(5);

    static Connection connect(Server server) throws Exception {
        return Nats.connect(io.nats.client.Options.builder()
                .server(server.url())
                .maxMessagesInOutgoingQueue(20_000)
                .requestCleanupInterval(ACK_TIMEOUT)
                .connectionTimeout(Duration.ofSeconds(10))
                .errorListener(new io.nats.client.ErrorListener() {})
                .build());
    }

    @Override
    public void publish(int size, int count, int window, AtomicLong acknowledged) throws Exception {
        Semaphore free = new Semaphore(window);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        byte[] payload = Streams.payload(size);
        JetStream stream = connection.jetStream();
        for (int i = 0; i < count; i++) {
            free.acquire();
            stream.publishAsync(Streams.SUBJECT, payload).whenComplete((ack, fault) -> {
                if (fault != null) {
                    failure.set(fault);
                } else {
                    acknowledged.incrementAndGet();
                }
                free.release();
            });
        }
        if (!free.tryAcquire(window, ACK_TIMEOUT.toSeconds(), TimeUnit.SECONDS) || failure.get() != null) {
            throw new IllegalStateException(
                    kind.title() + " acknowledged " + acknowledged + " of " + count, failure.get());
        }
    }

    @Override
    public double publishOneAtATime(int size, int count) throws Exception {
        byte[] payload = Streams.payload(size);
        JetStream stream = connection.jetStream();
        return OneAtATimeWork.medianMicros(count, () -> stream.publish(Streams.SUBJECT, payload));
    }

    @Override
    public void consume(String consumer, int count, boolean acknowledges, AtomicLong taken) throws Exception {
        try (IterableConsumer messages = connection
                .getStreamContext(Streams.NAME)
                .getConsumerContext(consumer)
                .iterate(ConsumeOptions.builder().batchSize(BATCH).build())) {
            for (int i = 0; i < count; i++) {
                Message message = messages.nextMessage(PATIENCE);
                if (message == null) {
                    throw new IllegalStateException(
                            kind.title() + " delivered " + i + " of " + count + ", then nothing for " + PATIENCE);
                }
                if (acknowledges) {
                    message.ack();
                }
                taken.incrementAndGet();
            }
            connection.flush(PATIENCE);
        }
    }

    @Override
    public void close() throws InterruptedException {
        connection.close();
    }
}
