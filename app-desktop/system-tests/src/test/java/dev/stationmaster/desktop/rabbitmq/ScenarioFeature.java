package dev.stationmaster.desktop.rabbitmq;

/// What a scenario may use beyond plain queues and exchanges. Each seed selects about half of these.
public enum ScenarioFeature {
    EXPIRY,
    MAX_LENGTH,
    MAX_BYTES,
    REJECT_PUBLISH,
    DEAD_LETTERS,
    PRIORITY,
    SINGLE_ACTIVE,
    CONSUMER_PRIORITY,
    ALTERNATE_EXCHANGE,
    CC,
    TRANSACTIONS,
    QUORUM,
    AUTO_DELETE,
    ERRORS
}
