package dev.stationmaster.engine.bench;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.json.JsonMapper;

/// Publishes to a stream of a broker on this machine, and prints the rate of acknowledgements: the reference for
/// [MqttLoad], [AmqpLoad] and [GrpcLoad].
public final class NatsLoad {
    private NatsLoad() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 8 || !arguments[0].equals("127.0.0.1")) {
            System.err.println("Usage: NatsLoad 127.0.0.1 PORT USER PASSWORD SUBJECT MESSAGES SIZE WINDOW");
            System.exit(2);
        }
        String login = JsonMapper.shared().writeValueAsString(Map.of("user", arguments[2], "pass", arguments[3]));
        int messages = Integer.parseInt(arguments[5]);
        byte[] payload = new byte[Integer.parseInt(arguments[6])];
        try (RawClient client =
                new RawClient(Integer.parseInt(arguments[1]), "," + login.substring(1, login.length() - 1))) {
            long start = System.nanoTime();
            new RawPublisher(client, new AtomicLong())
                    .publish(arguments[4], payload, messages, Integer.parseInt(arguments[7]));
            double seconds = (System.nanoTime() - start) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "%d messages of %d bytes in %.2f s: %.0f messages/s%n",
                    messages,
                    payload.length,
                    seconds,
                    messages / seconds);
        }
    }
}
