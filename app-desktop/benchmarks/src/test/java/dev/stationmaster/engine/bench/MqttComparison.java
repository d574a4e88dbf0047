package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Measures this broker beside a Mosquitto, both already running. `./bench workloads` describes the workloads.
///
/// Arguments: `subscribe|fan-out|rate URL MOSQUITTO_URL [COUNT [PAIRS [PIDS PEER_PIDS]]]`.
public final class MqttComparison {
    private static final int MESSAGE_BYTES = 128;
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final int WINDOW = 20;

    /// Mosquitto drops what exceeds this for one client, by default.
    private static final int MESSAGES = 1_000;

    private MqttComparison() {}

    public static void main(String[] args) throws Exception {
        if (args.length < 3
                || args.length > 7
                || !List.of("subscribe", "fan-out", "rate").contains(args[0])) {
            System.err.println("Expected: subscribe|fan-out|rate URL MOSQUITTO_URL [COUNT [PAIRS [PIDS PEER_PIDS]]]");
            System.exit(2);
        }
        URI ours = BrokerUrl.fromArgument(args[1]);
        URI mosquitto = BrokerUrl.fromArgument(args[2]);
        var pairs = new AlternatedPairs("Mosquitto", number(args, 4, 5));
        if (args[0].equals("subscribe")) {
            int filters = number(args, 3, 5_000);
            for (boolean isClean : List.of(true, false)) {
                System.out.println(filters + " subscriptions of a " + (isClean ? "clean" : "persistent") + " session");
                pairs.run("ms", () -> subscribe(ours, filters, isClean), () -> subscribe(mosquitto, filters, isClean));
            }
        } else if (args[0].equals("rate")) {
            int messages = number(args, 3, 100_000, 100_000_000);
            var ourProcesses = BrokerProcesses.parse(args, 5);
            var theirProcesses = BrokerProcesses.parse(args, 6);
            try (ClientProcess ourClient = startMqttJs(ours);
                    ClientProcess theirClient = startMqttJs(mosquitto)) {
                pairs.run(
                        () -> ourProcesses.measure("QoS 1", messages, () -> ourClient.run(Integer.toString(messages))),
                        () -> theirProcesses.measure(
                                "QoS 1", messages, () -> theirClient.run(Integer.toString(messages))));
            }
        } else {
            int subscribers = number(args, 3, 1_000);
            for (int qos : List.of(0, 1)) {
                System.out.println(subscribers + " subscribers with QoS " + qos);
                pairs.run(
                        "deliveries/s",
                        () -> fanOut(ours, subscribers, qos),
                        () -> fanOut(mosquitto, subscribers, qos));
            }
        }
    }

    private static ClientProcess startMqttJs(URI broker) throws IOException {
        String script = System.getProperty("bench.home", ".") + "/app-desktop/benchmarks/src/test/load/mqtt-rate.mjs";
        return ClientProcess.start("node", script, broker.toString(), newName());
    }

    private static int number(String[] args, int index, int byDefault) {
        return number(args, index, byDefault, 20_000);
    }

    private static int number(String[] args, int index, int byDefault, int max) {
        int value = index < args.length ? Integer.parseInt(args[index]) : byDefault;
        if (value < 1 || value > max) {
            System.err.println("COUNT and PAIRS must be between 1 and " + max + ", but one is " + value);
            System.exit(2);
        }
        return value;
    }

    /// Returns the milliseconds until the last SUBACK.
    private static double subscribe(URI broker, int count, boolean isClean) throws IOException {
        String name = newName();
        List<String> filters = IntStream.range(0, count)
                .mapToObj(number -> name + "/device" + number + "/state")
                .toList();
        double millis;
        try (RawMqttClient client = connect(broker, name, isClean)) {
            long start = System.nanoTime();
            client.subscribe(filters, 1);
            millis = (System.nanoTime() - start) / 1e6;
            try (RawMqttClient publisher = connect(broker, name + "-publisher", true)) {
                publisher.publish(1, 1, new byte[MESSAGE_BYTES], _ -> RawMqttClient.string(filters.getLast()));
            }
            client.receive(1);
        }
        // Deletes the session.
        connect(broker, name, true).close();
        return millis;
    }

    /// Returns deliveries a second, from the first publish until every subscriber has every message.
    private static double fanOut(URI broker, int count, int qos) throws Exception {
        String name = newName();
        byte[] topic = RawMqttClient.string(name + "/news");
        List<RawMqttClient> subscribers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RawMqttClient publisher = connect(broker, name, true)) {
            for (int i = 0; i < count; i++) {
                subscribers.add(connect(broker, name + "-" + i, true));
                subscribers.getLast().subscribe(List.of(name + "/news"), qos);
            }
            List<Future<Boolean>> readers = subscribers.stream()
                    .map(subscriber -> threads.submit(() -> read(subscriber, qos)))
                    .toList();
            long start = System.nanoTime();
            publisher.publish(MESSAGES, WINDOW, new byte[MESSAGE_BYTES], _ -> topic);
            for (Future<Boolean> reader : readers) {
                reader.get();
            }
            return 1e9 * count * MESSAGES / (System.nanoTime() - start);
        } finally {
            for (RawMqttClient subscriber : subscribers) {
                subscriber.close();
            }
        }
    }

    private static boolean read(RawMqttClient subscriber, int qos) throws IOException {
        if (qos == 0) {
            subscriber.skip(MESSAGES);
        } else {
            subscriber.receive(MESSAGES);
        }
        return true;
    }

    private static RawMqttClient connect(URI broker, String clientId, boolean isClean) throws IOException {
        String[] login = Objects.requireNonNullElse(broker.getUserInfo(), "").split(":", 2);
        String password = login.length == 2 ? login[1] : "";
        int port = broker.getPort() < 0 ? 1883 : broker.getPort();
        return new RawMqttClient(broker.getHost(), port, clientId, isClean, login[0], password, BUFFER_BYTES);
    }

    private static String newName() {
        return "bench-" + UUID.randomUUID().toString().substring(0, 8);
    }
}
