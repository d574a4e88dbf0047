package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// nats.go, through the program in `src/test/go`. The counters advance only when a call ends.
record GoDriver(ClientProcess client) implements Driver {
    @Override
    public void publish(int size, int count, int window, AtomicLong acknowledged) throws IOException {
        client.run("publish -subject %s -size %s -count %s -window %s".formatted(Streams.SUBJECT, size, count, window));
        acknowledged.addAndGet(count);
    }

    @Override
    public double publishOneAtATime(int size, int count) throws IOException {
        return client.run("publish-one -subject %s -size %s -count %s".formatted(Streams.SUBJECT, size, count));
    }

    @Override
    public void consume(String consumer, int count, boolean acknowledges, AtomicLong taken) throws IOException {
        client.run("consume -stream %s -consumer %s -count %s -ack=%s"
                .formatted(Streams.NAME, consumer, count, acknowledges));
        taken.addAndGet(count);
    }

    @Override
    public Optional<ProcessHandle> process() {
        return Optional.of(client.process().toHandle());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
