package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.mqtt.ExpectedMessages.Message;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/// A random device that reconnects at once and reports `online`, with a will that says `offline`. An archiver with a
/// persistent session is away during each restart. Used by one thread at a time.
final class ReturningDevice implements AutoCloseable {
    private final SplittableRandom random;
    private final IntSupplier port;
    private final String name;
    private final boolean isVersion5;
    private final boolean isPersistent;
    private final String clientId;
    private final List<String> transcript = new ArrayList<>();

    /// A restart may repeat a delivery of QoS 1.
    private final Set<String> commands = new LinkedHashSet<>();

    private final Set<String> archived = new LinkedHashSet<>();
    private final ComparisonClient device = new ComparisonClient(message -> commands.add(message.text()));
    private final ComparisonClient archiver = new ComparisonClient(message -> archived.add(message.text()));
    private boolean hasConnected;
    private int published;

    ReturningDevice(long seed, IntSupplier port) {
        this.random = new SplittableRandom(seed);
        this.port = port;
        this.name = "device-" + seed;
        this.isVersion5 = random.nextBoolean();
        this.isPersistent = random.nextInt(3) == 0;
        this.clientId = isPersistent || random.nextBoolean() ? name : "";
        transcript.add((isVersion5 ? "MQTT 5" : "MQTT 3.1.1") + (isPersistent ? " persistent" : " clean") + " '"
                + clientId + "'");
    }

    /// Retries while the broker is unavailable.
    void recover() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + ComparisonCluster.RECOVERY_TIMEOUT.toNanos();
        while (true) {
            try {
                device.close();
                boolean isPresent = device.connect(
                        port.getAsInt(),
                        session(clientId, isPersistent)
                                .willFlag(true)
                                .willTopic(name + "/state/status")
                                .willMessage(MqttTestClient.bytes("offline"))
                                .willRetain(true));
                if (!isPresent || !hasConnected) {
                    device.subscribe(name + "/command", 1);
                }
                device.publish(new Message(name + "/state/status", "online", 1, true));
                transcript.add("session present: " + (isPresent && hasConnected));
                hasConnected = true;
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(ComparisonCluster.RETRY_BACKOFF);
            }
        }
    }

    /// Leaves a backlog for the archiver, and retained messages.
    void work() throws IOException {
        if (!archiver.connect(port.getAsInt(), session(name + "-archiver", true))) {
            archiver.subscribe(name + "/reading", random.nextInt(1, 3));
        }
        archiver.disconnect(true);
        for (int i = random.nextInt(4); i > 0; i--) {
            device.publish(new Message(name + "/reading", "m" + ++published, random.nextInt(1, 3), false));
        }
        if (random.nextBoolean()) {
            String text = random.nextInt(4) == 0 ? "" : "m" + ++published;
            device.publish(new Message(name + "/state/" + random.nextInt(2), text, 1, true));
        }
    }

    void inspect() throws IOException {
        String last = "m" + ++published;
        Map<String, String> retained = new TreeMap<>();
        try (ComparisonClient hub = new ComparisonClient(message -> retained.put(message.topic(), message.text()))) {
            hub.connect(port.getAsInt(), session("", false));
            hub.subscribe(name + "/state/#", 1);
            hub.publish(new Message(name + "/state/end", last, 1, false));
            hub.readUntil(() -> retained.containsKey(name + "/state/end"));
            hub.publish(new Message(name + "/command", last, 1, false));
            hub.disconnect(true);
        }
        device.readUntil(() -> commands.contains(last));
        device.publish(new Message(name + "/reading", last, 2, false));
        transcript.add("archiver present: " + archiver.connect(port.getAsInt(), session(name + "-archiver", true)));
        archiver.readUntil(() -> archived.contains(last));
        archiver.disconnect(true);
        transcript.add("retained " + retained + ", commands " + commands + ", archived " + archived);
    }

    private MqttMessageBuilders.ConnectBuilder session(String id, boolean persists) {
        return isVersion5
                ? MqttTestClient.v5(id)
                        .cleanSession(!persists)
                        .properties(MqttTestClient.numbers(0x11, persists ? 3600 : 0))
                : MqttTestClient.v3(id).cleanSession(!persists);
    }

    List<String> transcript() {
        return List.copyOf(transcript);
    }

    @Override
    public void close() {
        device.close();
        archiver.close();
    }
}
