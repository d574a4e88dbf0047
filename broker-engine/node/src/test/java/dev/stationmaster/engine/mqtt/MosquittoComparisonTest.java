package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.mqtt.MqttTestClient.message;
import static dev.stationmaster.engine.mqtt.MqttTestClient.numbers;
import static dev.stationmaster.engine.mqtt.MqttTestClient.v3;
import static dev.stationmaster.engine.mqtt.MqttTestClient.v5;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.boot.ProtocolCluster;
import dev.stationmaster.engine.mqtt.MqttTestClient.Received;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.TestRun;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the same random steps against Mosquitto and a cluster, whose stations come and go, and compares what each
/// client receives on each topic.
///
/// The steps avoid what the specification leaves open or the manual lists as different: overlapping filters, QoS 0
/// for an offline session in a station, and the backlog and retained messages of a station that is deleted.
@IntegrationTest
@LongRunOnly
class MosquittoComparisonTest {
    private static final int SEEDS = Integer.getInteger("mqtt.seeds", 500);
    private static final int STEPS = 30;
    private static final List<String> ROOTS = List.of("alpha", "beta");
    private static final List<String> LEAVES = List.of("a", "b", "a/b", "");

    @Test
    void oneNodeDeliversWhatMosquittoDoes(@TempDir Path folder) throws Exception {
        compare(folder, 1, SEEDS);
    }

    @Test
    void threeNodesDeliverWhatMosquittoDoes(@TempDir Path folder) throws Exception {
        compare(folder, 3, SEEDS / 10);
    }

    private static void compare(Path folder, int nodes, int seeds) throws Exception {
        try (Mosquitto mosquitto = new Mosquitto(folder, "max_inflight_messages 0\n");
                ProtocolCluster cluster = ProtocolCluster.start(folder, nodes)) {
            Set<String> stations = new HashSet<>();
            for (long seed = TestRun.seed(); seed < TestRun.seed() + seeds; seed++) {
                Walk walk = new Walk(seed, mosquitto, cluster, nodes, stations);
                try {
                    walk.run();
                } catch (IOException | AssertionError e) {
                    throw new AssertionError("seed " + seed + " after " + walk.history + ": " + e.getMessage(), e);
                }
            }
        }
    }

    @Test
    void aBridgeWithItsDefaultsCarriesEachMessageOnce(@TempDir Path folder) throws Exception {
        try (ProtocolCluster cluster = ProtocolCluster.start(folder, 1);
                MqttTestClient center =
                        new MqttTestClient(cluster.config(1).protocols().mqtt())) {
            center.connect(v5(""));
            center.publish(message("ready", "ready", 1).retained(true));
            center.subscribe("site/#", 1);
            String bridge =
                    """
                    connection center
                    address 127.0.0.1:%d
                    remote_username %s
                    remote_password %s
                    topic # both 1
                    """.formatted(cluster.config(1).protocols().mqtt(), ProtocolCluster.ROOT, ProtocolCluster.PASSWORD);
            try (Mosquitto mosquitto = new Mosquitto(folder, bridge);
                    MqttTestClient edge = new MqttTestClient(mosquitto.port())) {
                edge.connect(v5(""));
                edge.subscribe("#", 1);
                assertThat(edge.take(1)).containsExactly("ready");

                for (int round = 0; round < 6; round++) {
                    String text = Integer.toString(round);
                    (round % 2 == 0 ? edge : center).publish("site/a", text);

                    assertThat(center.take(1)).containsExactly(text);
                    assertThat(edge.take(1)).containsExactly(text);
                }
            }
        }
    }

    /// One client ID on both brokers.
    private static final class Device {
        final String id;
        final Set<String> filters = new HashSet<>();
        boolean isPersistent;

        /// To Mosquitto and to the cluster; empty while it is offline.
        List<MqttTestClient> connections = List.of();

        Device(String id) {
            this.id = id;
        }
    }

    private static final class Walk {
        final List<String> history = new ArrayList<>();
        private final Random random;
        private final Mosquitto mosquitto;
        private final ProtocolCluster cluster;
        private final int nodes;
        private final Set<String> stations;
        private final String level;
        private final List<Device> devices;
        private final Set<String> retained = new LinkedHashSet<>();

        Walk(long seed, Mosquitto mosquitto, ProtocolCluster cluster, int nodes, Set<String> stations) {
            this.random = new Random(seed * 0x9e3779b97f4a7c15L);
            this.mosquitto = mosquitto;
            this.cluster = cluster;
            this.nodes = nodes;
            this.stations = stations;
            this.level = "/" + seed + "/";
            this.devices = Stream.of("x", "y", "z")
                    .map(name -> new Device(name + seed))
                    .toList();
        }

        void run() throws Exception {
            for (int step = 0; step < STEPS; step++) {
                step(pick(devices));
                compareDeliveries();
            }
            connectAll();
            // A surplus message would arrive before these.
            for (String topic : topics()) {
                publish(devices.getFirst(), topic, "end", 1, false);
            }
            compareDeliveries();
            for (Device device : devices) {
                connect(device, false);
                disconnect(device, true);
            }
        }

        private void step(Device device) throws Exception {
            int choice = random.nextInt(30);
            if (device.connections.isEmpty() || choice < 2) {
                connect(device, random.nextInt(4) > 0);
            } else if (choice < 5) {
                disconnect(device, random.nextBoolean());
            } else if (choice < 13) {
                subscribe(device);
            } else if (choice < 15) {
                unsubscribe(device);
            } else if (choice < 16) {
                toggleStation(pick(ROOTS));
            } else {
                String topic = pick(topics());
                boolean mayBeCollected = stations.contains(topic.split("/")[0])
                        && devices.stream().anyMatch(other -> other.isPersistent && other.connections.isEmpty());
                boolean retain = random.nextInt(3) == 0;
                String text = retain && random.nextInt(4) == 0 ? "" : "m" + history.size();
                publish(device, topic, text, random.nextInt(mayBeCollected ? 1 : 0, 3), retain);
            }
        }

        private List<String> topics() {
            return ROOTS.stream()
                    .flatMap(root -> LEAVES.stream().map(leaf -> root + level + leaf))
                    .toList();
        }

        private <T> T pick(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }

        /// Takes the session over if the device is connected.
        private void connect(Device device, boolean isPersistent) throws IOException {
            boolean isV5 = random.nextBoolean();
            history.add(device.id + " connects, persistent " + isPersistent + ", v5 " + isV5);
            List<MqttTestClient> previous = device.connections;
            for (MqttTestClient connection : previous) {
                connection.ping();
            }
            if (!previous.isEmpty() && !device.isPersistent) {
                // Mosquitto 2.0 would hand a session that ends with its connection over to the next.
                disconnect(device, true);
                previous = List.of();
            }
            int port = cluster.config(1 + random.nextInt(nodes)).protocols().mqtt();
            device.connections = List.of(new MqttTestClient(mosquitto.port()), new MqttTestClient(port));
            List<Boolean> present = new ArrayList<>();
            for (MqttTestClient connection : device.connections) {
                MqttMessageBuilders.ConnectBuilder connect = isV5
                        ? v5(device.id).properties(numbers(PropertyIds.SESSION_EXPIRY, isPersistent ? 600 : 0))
                        : v3(device.id);
                MqttConnAckMessage response = connection.connect(connect.cleanSession(!isPersistent));
                assertThat(MqttTestClient.code(response)).isZero();
                present.add(response.variableHeader().isSessionPresent());
            }
            previous.forEach(MqttTestClient::close);
            assertThat(present.getLast()).as("session present").isEqualTo(present.getFirst());
            if (!present.getFirst()) {
                device.filters.clear();
            }
            device.isPersistent = isPersistent;
        }

        private void connectAll() throws IOException {
            for (Device device : devices) {
                if (device.connections.isEmpty()) {
                    connect(device, true);
                }
            }
            compareDeliveries();
        }

        private void disconnect(Device device, boolean isPolite) throws IOException {
            history.add(device.id + (isPolite ? " disconnects" : " is cut off"));
            for (MqttTestClient connection : device.connections) {
                if (isPolite) {
                    connection.send(MqttMessage.DISCONNECT);
                } else {
                    connection.shutdownOutput();
                }
                connection.awaitClose();
                connection.close();
            }
            device.connections = List.of();
        }

        private void subscribe(Device device) throws IOException {
            String filter =
                    pick(List.of("alpha", "beta", "+")) + level + pick(List.of("a", "b", "+", "#", "a/#", "+/b"));
            if (device.filters.stream().anyMatch(other -> !other.equals(filter) && overlap(other, filter))) {
                return;
            }
            int qos = random.nextInt(device.isPersistent ? 1 : 0, 3);
            history.add(device.id + " subscribes to " + filter + " with QoS " + qos);
            device.filters.add(filter);
            for (MqttTestClient connection : device.connections) {
                assertThat(connection.subscribe(filter, qos)).isEqualTo(qos);
            }
        }

        private boolean overlap(String one, String other) {
            return topics().stream()
                    .anyMatch(topic -> TopicFilter.parse(one).matches(topic)
                            && TopicFilter.parse(other).matches(topic));
        }

        private void unsubscribe(Device device) throws IOException {
            String filter = device.filters.isEmpty()
                    ? "none"
                    : pick(device.filters.stream().sorted().toList());
            history.add(device.id + " unsubscribes from " + filter);
            device.filters.remove(filter);
            for (MqttTestClient connection : device.connections) {
                connection.unsubscribe(filter);
            }
        }

        private void publish(Device device, String topic, String text, int qos, boolean retain) throws IOException {
            history.add(
                    device.id + " publishes '" + text + "' to " + topic + " with QoS " + qos + ", retain " + retain);
            for (MqttTestClient connection : device.connections) {
                assertThat(connection.publish(message(topic, text, qos).retained(retain)))
                        .isLessThan(ReasonCode.FIRST_FAILURE);
                if (qos == 0) {
                    // Its acknowledgement follows the outcome of the earlier message.
                    connection.publish(message("sync", "", 1));
                }
            }
            if (retain && stations.contains(topic.split("/")[0])) {
                retained.add(topic);
            }
        }

        private void toggleStation(String name) throws Exception {
            if (stations.add(name)) {
                history.add("station " + name + " is created");
                cluster.createStation(name, 1 + random.nextInt(2));
                return;
            }
            connectAll();
            for (String topic : List.copyOf(retained)) {
                publish(devices.getFirst(), topic, "", 1, true);
            }
            retained.clear();
            compareDeliveries();
            history.add("station " + name + " is deleted");
            stations.remove(name);
            cluster.services(1)
                    .openDetached("", "test", "test")
                    .admin()
                    .deleteStation(name)
                    .join();
        }

        /// Mosquitto has one thread, so it has sent everything before it responds to a ping.
        private void compareDeliveries() throws IOException {
            for (Device device : devices) {
                if (!device.connections.isEmpty()) {
                    int count = device.connections.getFirst().ping();
                    Map<String, List<String>> expected = receive(device.connections.getFirst(), count);
                    history.add(device.id + " expects " + expected);
                    assertThat(receive(device.connections.getLast(), count)).isEqualTo(expected);
                    history.removeLast();
                }
            }
        }

        private static Map<String, List<String>> receive(MqttTestClient connection, int count) throws IOException {
            Map<String, List<String>> byTopic = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                Received message = connection.receive();
                connection.acknowledge(message);
                byTopic.computeIfAbsent(message.topic(), _ -> new ArrayList<>())
                        .add("'" + message.text() + "' QoS " + message.qos() + (message.retain() ? " retained" : ""));
            }
            return byTopic;
        }
    }
}
