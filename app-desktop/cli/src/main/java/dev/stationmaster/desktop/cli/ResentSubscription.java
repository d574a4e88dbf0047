package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.broker.NatsHeaders;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.sdk.ResentLetters;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Receives the dead letters that are resent to a consumer group, as an SDK does. It ends with its connection.
///
/// They are not stored in the station and are acknowledged by ID. Until then they remain dead letters.
final class ResentSubscription {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(1);

    record DeadLetter(long id, List<Map.Entry<String, String>> headers, byte[] payload) {}

    private final Connection connection;
    private final String group;
    private final Subscription subscription;

    ResentSubscription(Connection connection, String station, String group) {
        this.connection = connection;
        this.group = StationClient.internal(group);
        String subject = ResentLetters.subject(StationClient.internal(station), this.group);
        this.subscription = connection.subscribe(subject, subject);
    }

    /// Returns those that have already arrived.
    List<DeadLetter> poll(int countMax) throws InterruptedException {
        List<DeadLetter> received = new ArrayList<>();
        while (received.size() < countMax) {
            Message message = subscription.nextMessage(POLL_TIMEOUT);
            if (message == null) {
                break;
            }
            List<Map.Entry<String, String>> headers = NatsHeaders.read(message);
            ResentLetters.idOf(headers).ifPresent(id -> received.add(new DeadLetter(id, headers, message.getData())));
        }
        return received;
    }

    void acknowledge(DeadLetter deadLetter) {
        Outgoing ack = ResentLetters.ack(deadLetter.id(), group);
        connection.publish(ack.subject(), ack.payload());
    }
}
