package dev.stationmaster.engine.contract;

/// Fields of a `$memphis_consumer_creations` request that the Memphis SDKs do not send.
public final class ConsumerCreation {
    /// `true`: `max_ack_time_ms` and `max_msg_deliveries` apply only to a new group. An SDK's request overwrites those
    /// of
    /// an existing group.
    public static final String KEEP_GROUP_SETTINGS = "keep_group_settings";

    private ConsumerCreation() {}
}
