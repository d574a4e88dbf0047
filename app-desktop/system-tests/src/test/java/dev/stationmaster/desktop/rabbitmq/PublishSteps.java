package dev.stationmaster.desktop.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.desktop.rabbitmq.ScenarioQueue.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The steps that publish. Each `tryX` returns false if the state allows no such step.
final class PublishSteps {
    private final SeededChoices choices;
    private final ScenarioState state;
    private final TopologySteps topology;
    private int messageCount;

    PublishSteps(SeededChoices choices, ScenarioState state, TopologySteps topology) {
        this.choices = choices;
        this.state = state;
        this.topology = topology;
    }

    boolean tryPublish(int client) throws InterruptedException {
        AMQP.BasicProperties.Builder properties = properties();
        if (choices.uses(ScenarioFeature.EXPIRY, 20)) {
            properties.expiration(Integer.toString(TopologySteps.LONG_TTL_MILLIS));
        }
        List<ScenarioQueue> queues = state.queues(queue -> queue.role() != Role.DEAD_LETTERS);
        if (!topology.exchanges().isEmpty() && choices.percent(45)) {
            String exchange = choices.oneOf(topology.exchanges()).name();
            publish(client, exchange, choices.oneOf(TopologySteps.KEYS), properties.build());
        } else {
            String queue = queues.isEmpty() || choices.percent(4)
                    ? "missing"
                    : choices.oneOf(queues).name();
            publish(client, "", queue, properties.build());
        }
        return true;
    }

    /// Publishes messages that expire before the next step, to a queue without consumers.
    boolean tryPublishExpiring(int client) throws InterruptedException {
        List<ScenarioQueue> queues = state.queues(queue -> queue.role() == Role.CLASSIC
                && state.subscriptionsOf(queue.name()).isEmpty()
                && !AllowedDifference.EXPIRY_BEHIND_OTHER_MESSAGES.excludes(state.ready(queue.name()) > 0));
        if (queues.isEmpty() || !choices.has(ScenarioFeature.EXPIRY)) {
            return false;
        }
        ScenarioQueue queue = choices.oneOf(queues);
        String expiration = choices.oneOf(TopologySteps.SHORT_TTLS_MILLIS).toString();
        // In a limited queue, a second message would overflow or not, depending on when the first expires.
        int count = queue.isLimited() ? 1 : choices.between(1, 3);
        publish(client, "", queue.name(), properties().expiration(expiration).build(), count);
        state.awaitEmpty(queue.name());
        return true;
    }

    void publishToMissingExchange(int client) throws InterruptedException {
        publish(client, "missing", "a", properties().build(), 1);
    }

    private AMQP.BasicProperties.Builder properties() {
        var properties = new AMQP.BasicProperties.Builder();
        Map<String, Object> headers = TopologySteps.headers(choices);
        if (choices.uses(ScenarioFeature.CC, 25)) {
            headers.put(choices.oneOf(List.of("CC", "BCC")), List.of(choices.oneOf(List.of("a", "b", "a.b"))));
        }
        if (choices.uses(ScenarioFeature.PRIORITY, 80)) {
            // From 5, a quorum queue interleaves two priorities in a ratio that RabbitMQ's versions change.
            properties.priority(choices.between(0, choices.has(ScenarioFeature.QUORUM) ? 4 : 7));
        }
        return properties.deliveryMode(choices.between(1, 2)).headers(headers.isEmpty() ? null : headers);
    }

    private void publish(int client, String exchange, String key, AMQP.BasicProperties properties)
            throws InterruptedException {
        publish(client, exchange, key, properties, choices.percent(50) ? 1 : choices.between(2, 4));
    }

    /// The messages have the same priority, so that none can overtake another on the way to a consumer.
    private void publish(int client, String exchange, String key, AMQP.BasicProperties properties, int count)
            throws InterruptedException {
        boolean mandatory = choices.percent(50);
        List<byte[]> bodies = new ArrayList<>();
        StringBuilder step = new StringBuilder("publish ");
        for (int i = 0; i < count; i++) {
            String name = "m" + ++messageCount;
            byte[] body = (name + " ".repeat(choices.between(0, 30))).getBytes(UTF_8);
            bodies.add(body);
            step.append(i < count - 1 ? name + "(" + body.length + "B) " : "");
        }
        step.append(DeliveryText.of(exchange, key, properties, bodies.getLast()))
                .append(mandatory ? " mandatory" : "");
        state.send(client, step.toString(), on -> on.publish(exchange, key, mandatory, properties, bodies));
    }
}
