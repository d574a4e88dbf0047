package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.stationmaster.junit.StationmasterExtension;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersFailoverTest {
    @RegisterExtension
    static final StationmasterExtension cluster =
            new StationmasterExtension("--nodes", "3", "--definitions", "src/test/resources/definitions.json");

    @Test
    @Timeout(300)
    void noOrderIsLostWhenTheLeaderIsKilled() throws Exception {
        Options options = Options.builder().server(cluster.natsUrl()).build();
        try (Connection connection = Nats.connectReconnectOnConnect(options)) {
            List<String> sent = new ArrayList<>();
            for (int number = 1; number <= 20; number++) {
                if (number == 11) {
                    cluster.run("node", "kill", leaderOf("orders"));
                }
                publish(connection, "order " + number);
                sent.add("order " + number);
            }

            String stored = cluster.run("consume", "orders", "--group", "billing", "--count", "20", "--wait", "1m");
            assertEquals(sent, stored.lines().toList());
        }
    }

    /** Retries until the broker acknowledges. The message ID keeps a retry from being stored twice. */
    private static void publish(Connection connection, String order) throws InterruptedException {
        PublishOptions once = PublishOptions.builder().messageId(order).build();
        while (true) {
            try {
                connection.jetStream().publish("orders$1.final", order.getBytes(UTF_8), once);
                return;
            } catch (IOException | JetStreamApiException e) {
                System.err.println("Retrying " + order + ": " + e.getMessage());
                Thread.sleep(200);
            }
        }
    }

    private static String leaderOf(String station) throws IOException, InterruptedException {
        String info = cluster.run("station", "info", station, "--json");
        return Pattern.compile("\"leader\":(\\d+)")
                .matcher(info)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
