package dev.stationmaster.gateway.contract;

/// What the newest recorded deliveries show of a consumer group that is ordered by key.
///
/// @param orderBy as in [DeliverySettings]
/// @param result one of the constants
/// @param keys that were checked
/// @param inSeveralPartitions those that have no order, because their messages are in more than one partition
/// @param unchecked deliveries whose key is unknown, as for a message that was deleted
/// @param sinceMillis when the group was last changed or reset, since 1970; 0 if that is not on record
public record KeyGuarantee(
        String orderBy, String result, int keys, int inSeveralPartitions, long unchecked, long sinceMillis) {
    public static final String IN_ORDER = "in-order";
    public static final String BROKEN = "broken";

    /// Too few deliveries were checked.
    public static final String UNKNOWN = "unknown";
}
