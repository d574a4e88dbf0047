package dev.stationmaster.engine.bench;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One publish at a time to a stream with three replicas.
final class ReplicatedOneWork implements Work {
    private static final int SIZE = 128;
    private static final double WARM_UP_SECONDS = 40;

    @Override
    public String name() {
        return "publish-one-r3";
    }

    @Override
    public String what() {
        return "publishes of 128 B one at a time to the leader of three replicas; 40 s of the same load follow the cold round";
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
        byte[] payload = Streams.payload(SIZE);
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Streams _ = Streams.create(server);
                Connection connection = JavaDriver.connect(server)) {
            JetStream publisher = connection.jetStream();
            // Only a JVM compiles code while it runs.
            boolean warmsUp = lab.isFirstWarmRound()
                    && ServerKind.isStationmaster(lab.options().program(kind));
            double seconds = lab.scaled(WARM_UP_SECONDS);
            for (Watch warmUp = Watch.start(server); warmsUp && warmUp.seconds() < seconds; ) {
                publisher.publish(Streams.SUBJECT, payload);
            }
            int messages = lab.sequentialMessages(2_000);
            Watch watch = Watch.start(server);
            figures.put(
                    "publish µs",
                    OneAtATimeWork.medianMicros(messages, () -> publisher.publish(Streams.SUBJECT, payload)));
            watch.addCpu(figures, messages);
        }
        return figures;
    }
}
