package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.Locale;

/// Publishes with QoS 1 to any MQTT broker, and prints the rate of acknowledgements.
public final class MqttLoad {
    private static final int BUFFER_BYTES = 64 * 1024;

    private MqttLoad() {}

    public static void main(String[] args) throws Exception {
        if (args.length != 8) {
            System.err.println("Usage: MqttLoad HOST PORT USER PASSWORD TOPIC MESSAGES SIZE WINDOW");
            System.exit(2);
        }
        int messages = Integer.parseInt(args[5]);
        int size = Integer.parseInt(args[6]);
        int window = Integer.parseInt(args[7]);
        if (window < 1 || window > 0xffff) {
            System.err.println("The window is " + window + ", but must be between 1 and 65535");
            System.exit(2);
        }
        double seconds = run(args[0], Integer.parseInt(args[1]), args[2], args[3], args[4], messages, size, window);
        System.out.printf(
                Locale.ROOT,
                "mqtt: %d messages of %d bytes, window %d: %.2f s, %.0f messages/s%n",
                messages,
                size,
                window,
                seconds,
                messages / seconds);
    }

    /// Returns the seconds from the first measured publish to the last PUBACK.
    static double run(
            String host, int port, String user, String password, String topic, int messages, int size, int window)
            throws IOException {
        byte[] encodedTopic = RawMqttClient.string(topic);
        byte[] payload = new byte[size];
        String id = "load-" + ProcessHandle.current().pid();
        try (RawMqttClient client = new RawMqttClient(host, port, id, true, user, password, BUFFER_BYTES)) {
            // The first message may create a station.
            client.publish(1, 1, payload, _ -> encodedTopic);
            long start = System.nanoTime();
            client.publish(messages, window, payload, _ -> encodedTopic);
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
