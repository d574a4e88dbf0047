package dev.stationmaster.engine.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// One publisher and ten consumers that each read everything.
final class FanOutWork implements Work {
    private static final int SIZE = 1_024;
    private static final int CONSUMERS = 10;
    private static final int WINDOW = 4_000;

    @Override
    public String name() {
        return "fan-out-10";
    }

    @Override
    public String what() {
        return "one publisher of 1,024 B, 4,000 in flight, and at the same time ten pull consumers without"
                + " acknowledgements, each on a connection of its own, batches of 1,000";
    }

    @Override
    public List<Client> clients() {
        return Client.ALL;
    }

    @Override
    public int warmUpSeconds() {
        return WARM_UP_SECONDS;
    }

    @Override
    public List<Bar> bars() {
        return List.of(Bar.ratioAtLeast("deliveries/s", 1.5, 3));
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline("deliveries/s", "fan-out to ten consumers (deliveries/s)"));
    }

    @Override
    public boolean comparesFsync() {
        return true;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.shared(kind);
        int messages = lab.messages(60_000, kind);
        Map<String, Double> figures = new LinkedHashMap<>();
        List<Driver> drivers = new ArrayList<>();
        try (Streams stream = Streams.create(server)) {
            List<Parallel.Part> readers = new ArrayList<>();
            for (int i = 0; i < CONSUMERS; i++) {
                String consumer = stream.consumer("reader-" + i, false);
                Driver reader = lab.connect(server);
                drivers.add(reader);
                readers.add(() -> reader.consume(consumer, messages, false, new AtomicLong()));
            }
            Driver publisher = lab.connect(server);
            drivers.add(publisher);
            Watch watch = Watch.start(server, drivers);
            List<CompletableFuture<Void>> reading =
                    readers.stream().map(Parallel::run).toList();
            publisher.publish(SIZE, messages, WINDOW, new AtomicLong());
            for (CompletableFuture<Void> each : reading) {
                Parallel.await(each);
            }
            long deliveries = (long) messages * CONSUMERS;
            figures.put("deliveries/s", deliveries / watch.seconds());
            watch.addCpu(figures, deliveries);
        } finally {
            Parallel.forEach(drivers, Driver::close);
        }
        return figures;
    }
}
