package dev.stationmaster.engine.contract;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// An AMQP queue as a client declared it.
///
/// @param arguments by name, as in [AmqpDefinitions]
public record DeclaredQueue(
        String station,
        String vhost,
        String name,
        boolean durable,
        boolean exclusive,
        boolean autoDelete,
        Map<String, Object> arguments) {
    public DeclaredQueue {
        arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
    }

    public QueueName queueName() {
        return new QueueName(station, vhost, name);
    }
}
