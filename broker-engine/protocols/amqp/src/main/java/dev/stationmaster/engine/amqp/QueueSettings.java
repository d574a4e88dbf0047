package dev.stationmaster.engine.amqp;

import java.util.Map;

/// What a client declares of a queue.
record QueueSettings(boolean isDurable, boolean isExclusive, boolean isAutoDelete, QueueArguments arguments) {
    /// Of a station that is used without a declaration.
    static final QueueSettings UNDECLARED = new QueueSettings(true, false, false, QueueArguments.NONE);

    /// Whether it ends with its node.
    boolean isTemporary() {
        return isExclusive || (isAutoDelete && !isDurable);
    }

    /// @throws AmqpException if a declaration with these settings would not describe the same queue
    void requireEquivalent(QueueSettings received, String queue) {
        QueueDeclarations.requireEquivalent("queue", queue, received.byName(), byName());
        arguments.requireSameType(received.arguments, queue);
    }

    /// By the names that clients use.
    private Map<String, Object> byName() {
        Map<String, Object> named = arguments.byName();
        // RabbitMQ makes every exclusive queue transient.
        named.put("durable", isDurable && !isExclusive);
        named.put("auto_delete", isAutoDelete);
        return named;
    }
}
