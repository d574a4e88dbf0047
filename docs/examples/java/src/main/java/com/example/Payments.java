package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.PublishAck;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** A checkout publishes payments, one of them twice. The station stores it once, and the group "ledger" books it. */
public final class Payments {
    private static final String STATION = "example-payments";

    // Partition 1 of a station is this JetStream stream.
    private static final String STREAM = STATION + "$1";
    private static final String SUBJECT = STREAM + ".final";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Payments() {}

    public static void main(String[] args) throws Exception {
        Options options = Options.builder()
                .server(setting("STATIONMASTER_NATS_URL", "nats://root:memphis@127.0.0.1:6666"))
                .connectionTimeout(TIMEOUT)
                .build();
        Connection connection = Nats.connect(options);
        try {
            createStation(connection);

            JetStream jetStream = connection.jetStream();
            String firstId = UUID.randomUUID().toString();
            pay(jetStream, firstId, "25 EUR from Ada");
            // A client that missed the acknowledgement sends the payment again, with the same ID.
            pay(jetStream, firstId, "25 EUR from Ada");
            pay(jetStream, UUID.randomUUID().toString(), "40 EUR from Grace");

            book(connection, 2);
        } finally {
            connection.close();
        }
    }

    /**
     * Does what {@code stationmaster station create} does, with the request of the Memphis SDKs. The reply is empty if
     * the station was created or already exists.
     */
    private static void createStation(Connection connection) throws IOException, InterruptedException {
        String request = """
                {"name": "%s", "username": "%s", "partitions_number": 1,
                 "dls_configuration": {"poison": true, "schemaverse": true}}
                """.formatted(STATION, setting("STATIONMASTER_USER", "root"));
        Message reply = connection.request("$memphis_station_creations", request.getBytes(UTF_8), TIMEOUT);
        String error = reply == null ? "no reply" : new String(reply.getData(), UTF_8);
        if (!error.isEmpty()) {
            throw new IOException("Cannot create station " + STATION + ": " + error);
        }
    }

    private static void pay(JetStream jetStream, String id, String payment) throws IOException, JetStreamApiException {
        PublishOptions options = PublishOptions.builder().messageId(id).build();
        PublishAck ack = jetStream.publish(SUBJECT, payment.getBytes(UTF_8), options);
        System.out.println((ack.isDuplicate() ? "ignored duplicate " : "stored ") + payment);
    }

    private static void book(Connection connection, int count) throws Exception {
        // A durable consumer is a consumer group. A message that fails in all five deliveries becomes a dead letter.
        ConsumerContext ledger = connection
                .getStreamContext(STREAM)
                .createOrUpdateConsumer(ConsumerConfiguration.builder()
                        .durable("ledger")
                        .ackPolicy(AckPolicy.Explicit)
                        .maxDeliver(5)
                        .build());
        // A service would call ledger.consume(handler) and run until it is stopped.
        for (int booked = 0; booked < count; booked++) {
            Message message = ledger.next(TIMEOUT);
            if (message == null) {
                throw new TimeoutException("Received " + booked + " of " + count + " payments");
            }
            System.out.println("booked " + new String(message.getData(), UTF_8));
            // Acknowledge after the work, so that the payment is redelivered if this process dies.
            message.ackSync(TIMEOUT);
        }
    }

    private static String setting(String variable, String fallback) {
        return System.getenv().getOrDefault(variable, fallback);
    }
}
