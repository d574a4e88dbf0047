package dev.stationmaster.engine.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How late schedules publish while many others are pending.
final class SchedulesWork implements Work {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WINDOW = 2_000;
    private static final String STREAM = """
            {"name":"timers","subjects":["timers.>"],"allow_msg_schedules":true,
             "republish":{"src":"timers.due","dest":"fired"}}""";

    @Override
    public String name() {
        return "schedules";
    }

    @Override
    public String what() {
        return "1,000,000 pending schedules on a new server, and 2,000 more that are due 5 ms apart: the time from when"
                + " each is due until a subscriber has its message";
    }

    @Override
    public List<Client> clients() {
        return List.of(Client.JNATS);
    }

    @Override
    public List<Bar> bars() {
        return List.of(Bar.atMost("latest ms", Bar.NONE, 100));
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Server server = lab.fresh(kind)) {
            Ready.await(server, "ready");
            try (Connection connection = JavaDriver.connect(server)) {
                requireSuccess(connection.request("$JS.API.STREAM.CREATE.timers", STREAM.getBytes(UTF_8), TIMEOUT));
                Watch watch = Watch.start(server);
                int pending = lab.messages(1_000_000);
                schedule(connection, "pending", pending, Instant.now().plus(Duration.ofDays(1)));
                figures.put("schedules stored/s", pending / watch.seconds());

                Subscription fired = connection.subscribe("fired");
                double[] lateMillis = new double[Math.max(20, pending / 500)];
                schedule(connection, "soon", lateMillis.length, Instant.now().plusSeconds(3));
                for (int i = 0; i < lateMillis.length; i++) {
                    long due = ByteBuffer.wrap(fired.nextMessage(TIMEOUT).getData())
                            .getLong();
                    lateMillis[i] = (double) (System.currentTimeMillis() - due);
                }
                figures.put("median ms", Figures.median(lateMillis));
                figures.put("latest ms", Figures.percentile(lateMillis, 100));
                figures.put("resident MB", server.residentKilobytes() / 1000);
            }
        }
        return figures;
    }

    private static void schedule(Connection connection, String name, int count, Instant first) throws Exception {
        Subscription acks = connection.subscribe(connection.createInbox());
        for (int i = 0; i < count + WINDOW; i++) {
            if (i < count) {
                Instant due = first.plusMillis(5L * i);
                Headers headers =
                        new Headers().add("Nats-Schedule", "@at " + due).add("Nats-Schedule-Target", "timers.due");
                byte[] payload = ByteBuffer.allocate(Long.BYTES)
                        .putLong(due.toEpochMilli())
                        .array();
                connection.publish("timers." + name + "." + i, acks.getSubject(), headers, payload);
            }
            if (i >= WINDOW) {
                requireSuccess(acks.nextMessage(TIMEOUT));
            }
        }
    }

    private static void requireSuccess(Message reply) {
        String text = reply == null ? "" : new String(reply.getData(), UTF_8);
        if (text.isEmpty() || text.contains("\"error\"")) {
            throw new IllegalStateException("a request failed: " + text);
        }
    }
}
