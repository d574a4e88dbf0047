package dev.stationmaster.engine.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// One publisher with a window of messages that are without an acknowledgement.
record PublishWork(String name, int size, int ownMessages, int replicas, boolean inMegabytes, List<Bar> bars)
        implements Work {
    private static final int WINDOW = 4_000;

    static PublishWork small(String name, int size, int messages) {
        return new PublishWork(
                name,
                size,
                messages,
                1,
                false,
                List.of(Bar.ratioAtLeast("messages/s", 0.9, 1.5), Bar.ratioAtMost(Watch.SERVER_CPU, 1.2, 0.9)));
    }

    static PublishWork large(String name, int size, int messages) {
        return new PublishWork(name, size, messages, 1, true, List.of(Bar.ratioAtLeast("MB/s", 0.8, 1.2)));
    }

    static PublishWork replicated(String name, int size, int messages) {
        return new PublishWork(name, size, messages, 3, false, List.of(Bar.ratioAtLeast("messages/s", Bar.NONE, 1)));
    }

    @Override
    public String what() {
        return String.format("publishes of %,d B, %,d in flight, one connection, replicas: %d", size, WINDOW, replicas);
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
    public List<Headline> headlines() {
        String label = (replicas == 1 ? "" : "three replicas, ") + "publish "
                + (size < 1_024 ? size + " B" : size / 1_024 + " KB");
        String figure = inMegabytes ? "MB/s" : "messages/s";
        return List.of(new Headline(figure, label + " (" + figure + ")"));
    }

    @Override
    public boolean comparesFsync() {
        return true;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.shared(kind, replicas);
        // With replicas, nats-server shares one fsync among many messages.
        int messages = replicas == 1 ? lab.messages(ownMessages, kind) : lab.messages(ownMessages);
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Streams stream = Streams.create(server);
                Driver driver = lab.connect(server)) {
            Watch watch = Watch.start(server, List.of(driver));
            driver.publish(size, messages, WINDOW, new AtomicLong());
            double rate = messages / watch.seconds();
            figures.put(inMegabytes ? "MB/s" : "messages/s", inMegabytes ? rate * size / 1e6 : rate);
            watch.addCpu(figures, messages);
            watch.addFlushes(figures, messages);
            stream.requireStored(messages);
        }
        return figures;
    }
}
