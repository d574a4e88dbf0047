package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.PublishOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/// A producer and a consumer group on a station with one partition, which count what they do. They need no gateway, and
/// repeat a step that an election interrupts. Each message is retried once before it is acknowledged.
final class CountedTraffic {
    /// The most deliveries that one leader can make without the consumer learning of them.
    static final int IN_FLIGHT_MAX = 20;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String GROUP = "billing";

    private interface Step {
        void run(Connection client) throws Exception;
    }

    private final List<Integer> ports;
    private final String stream;
    private final Map<Long, Long> redeliveries = new HashMap<>();
    private long messages;

    CountedTraffic(List<Integer> ports, String station) {
        this.ports = ports;
        this.stream = station + "$1";
    }

    void createGroup() {
        ConsumerConfiguration group = ConsumerConfiguration.builder()
                .durable(GROUP)
                .maxAckPending(IN_FLIGHT_MAX)
                .build();
        repeatUntilDone(client -> client.jetStreamManagement().addOrUpdateConsumer(stream, group));
    }

    /// Returns when that many more messages are stored and acknowledged.
    void pass(int count) {
        long total = messages + count;
        repeatUntilDone(client -> {
            while (messages < total) {
                PublishOptions once =
                        PublishOptions.builder().messageId("m" + messages).build();
                messages = client.jetStream()
                        .publish(stream + ".final", new byte[1], once)
                        .getSeqno();
            }
        });
        repeatUntilDone(this::consume);
        assertThat(redeliveries).hasSize((int) total);
    }

    private void consume(Connection client) throws Exception {
        var subscription = client.jetStream().subscribe(null, PullSubscribeOptions.bind(stream, GROUP));
        ConsumerInfo info = subscription.getConsumerInfo();
        while (info.getNumPending() + info.getNumAckPending() > 0) {
            for (Message message : subscription.fetch(IN_FLIGHT_MAX, Duration.ofSeconds(1))) {
                long earlierDeliveries = message.metaData().deliveredCount() - 1;
                redeliveries.merge(message.metaData().streamSequence(), earlierDeliveries, Math::max);
                if (earlierDeliveries == 0) {
                    message.nak();
                } else {
                    message.ack();
                }
            }
            info = subscription.getConsumerInfo();
        }
    }

    /// Both produced and acknowledged.
    long messages() {
        return messages;
    }

    long redeliveries() {
        return redeliveries.values().stream().mapToLong(Long::longValue).sum();
    }

    private void repeatUntilDone(Step step) {
        Awaitility.await().atMost(TIMEOUT).pollInSameThread().ignoreExceptions().untilAsserted(() -> {
            try (Connection client = RawClient.connect(ports)) {
                step.run(client);
            }
        });
    }
}
