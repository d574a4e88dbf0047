package dev.stationmaster.engine.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One publish at a time to a stream with three replicas.
final class ReplicatedOneWork implements Work {
    private static final int SIZE = 128;

    @Override
    public String name() {
        return "publish-one-r3";
    }

    @Override
    public String what() {
        return "publishes of 128 B one at a time to the leader of three replicas";
    }

    @Override
    public List<Client> clients() {
        return List.of(Client.JNATS, Client.NATS_GO);
    }

    @Override
    public int warmUpSeconds() {
        return 40;
    }

    @Override
    public List<Bar> bars() {
        return List.of();
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline("publish µs", "three replicas, one publish at a time (µs)"));
    }

    @Override
    public boolean comparesFsync() {
        return true;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.shared(kind, 3);
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Streams _ = Streams.create(server);
                Driver driver = lab.connect(server)) {
            int messages = lab.sequentialMessages(2_000);
            Watch watch = Watch.start(server, List.of(driver));
            figures.put("publish µs", driver.publishOneAtATime(SIZE, messages));
            watch.addCpu(figures, messages);
        }
        return figures;
    }
}
