package dev.stationmaster.engine.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Consumes what is stored already, acknowledging each message.
final class PullAckWork implements Work {
    private static final int SIZE = 1_024;
    private static final int WINDOW = 4_000;

    @Override
    public String name() {
        return "pull-ack";
    }

    @Override
    public String what() {
        return "one pull consumer, batches of 1,000, an explicit acknowledgement for each message of 1,024 B";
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
        return List.of(Bar.ratioAtLeast("messages/s", 1.0, 1.5), Bar.ratioAtMost(Watch.SERVER_CPU, Bar.NONE, 0.7));
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline("messages/s", "pull 1 KB with an ack for each (messages/s)"));
    }

    @Override
    public boolean comparesFsync() {
        return true;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.shared(kind);
        int messages = lab.messages(200_000, kind);
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Streams stream = Streams.create(server);
                Driver driver = lab.connect(server)) {
            RawDriver.fill(server, SIZE, messages, WINDOW);
            String consumer = stream.consumer("puller", true);
            Watch watch = Watch.start(server, List.of(driver));
            driver.consume(consumer, messages, true, new AtomicLong());
            figures.put("messages/s", messages / watch.seconds());
            watch.addCpu(figures, messages);
            stream.requireSettled(consumer);
        }
        return figures;
    }
}
