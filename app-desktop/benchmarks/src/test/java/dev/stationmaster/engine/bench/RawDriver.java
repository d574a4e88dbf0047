package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/// A bare socket with the same words that a client sends.
record RawDriver(RawClient client) implements Driver {
    /// Stores messages that a workload needs before it measures.
    static void fill(Server server, int size, int count, int window) throws Exception {
        try (Driver driver = new RawDriver(server.connect())) {
            driver.publish(size, count, window, new AtomicLong());
        }
    }

    @Override
    public void publish(int size, int count, int window, AtomicLong acknowledged) throws Exception {
        new RawPublisher(client, acknowledged).publish(Streams.SUBJECT, Streams.payload(size), count, window);
    }

    @Override
    public double publishOneAtATime(int size, int count) {
        throw new UnsupportedOperationException("The raw client does not time single publishes");
    }

    @Override
    public void consume(String consumer, int count, boolean acknowledges, AtomicLong taken) throws IOException {
        new RawPuller(client, Streams.NAME, consumer, acknowledges, taken).take(count);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
