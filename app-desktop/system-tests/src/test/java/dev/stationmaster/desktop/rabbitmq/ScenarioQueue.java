package dev.stationmaster.desktop.rabbitmq;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/// A durable queue of a scenario.
///
/// @param deadLetterQueue where its dead letters arrive, or empty
record ScenarioQueue(
        String name, Role role, boolean isAutoDelete, Map<String, Object> arguments, String deadLetterQueue) {
    enum Role {
        /// Takes part in every kind of step.
        CLASSIC,
        /// Has a delivery limit and its own dead-letter queue.
        QUORUM,
        /// Has a short TTL and is never read, so no delivery competes with an expiry.
        DELAY,
        /// Receives the dead letters of one queue and nothing else, so their order is determined.
        DEAD_LETTERS
    }

    boolean has(String argument) {
        return arguments.containsKey(argument);
    }

    boolean isLimited() {
        return has("x-max-length") || has("x-max-length-bytes");
    }

    boolean rejectsPublishes() {
        return String.valueOf(arguments.get("x-overflow")).startsWith("reject");
    }

    ScenarioQueue with(String argument, Object value) {
        var changed = new TreeMap<>(arguments);
        changed.put(argument, value);
        return new ScenarioQueue(name, role, isAutoDelete, changed, deadLetterQueue);
    }

    String declare(ScenarioClient client) throws IOException, TimeoutException {
        var qualified = new TreeMap<>(arguments);
        qualified.computeIfPresent("x-dead-letter-exchange", (_, exchange) -> client.qualified((String) exchange));
        qualified.computeIfPresent("x-dead-letter-routing-key", (_, key) -> client.qualified((String) key));
        var ok = client.channel().queueDeclare(client.qualified(name), true, false, isAutoDelete, qualified);
        return "ready=" + ok.getMessageCount() + " consumers=" + ok.getConsumerCount();
    }

    @Override
    public String toString() {
        return name + (isAutoDelete ? " auto-delete" : "") + (arguments.isEmpty() ? "" : " " + arguments);
    }
}
