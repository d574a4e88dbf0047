package dev.stationmaster.desktop.rabbitmq;

/// The cases in which the broker may differ from RabbitMQ. A scenario leaves them out, and
/// docs/reference/amqp-behavior.md lists them.
///
/// Everything else that a client receives is compared, except the text of an error and the time in `x-death`.
enum AllowedDifference {
    /// The count in `basic.get-ok` includes the expired messages that become the head by this get. RabbitMQ's does not.
    COUNT_BEFORE_EXPIRY,

    /// A multiple nack is one step. RabbitMQ takes each consumer's messages apart, and dead-letters by priority.
    ORDER_OF_MULTIPLE_NACKS,

    /// Requeued messages of a quorum queue keep their place. RabbitMQ redelivers them in the order of their return.
    ORDER_OF_QUORUM_REQUEUES,

    /// A quorum queue counts only its consumers. RabbitMQ adds channels that hold a message after a get or a cancel.
    CONSUMER_COUNT_OF_QUORUM_QUEUES;

    /// Returns whether a step or a value is left out, given whether it could show this difference.
    boolean excludes(boolean couldShow) {
        return couldShow;
    }
}
