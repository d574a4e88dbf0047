package dev.stationmaster.engine.stationclient;

/// A consumer group at one moment, added up over its partitions.
///
/// @param deliveriesMax -1 for no limit
/// @param waitingMembers requests of members that wait for messages; a member without credit has none
/// @param returned of the unacknowledged messages, those that wait for redelivery; 0 unless the group is kept
/// @param isQueue whether it has a queue policy
/// @param isTransient as in [GroupSpec#isTransient]
public record GroupInfo(
        long undelivered,
        long unacknowledged,
        int deliveriesMax,
        int waitingMembers,
        long returned,
        boolean isQueue,
        boolean isTransient) {
    public GroupInfo(long undelivered, long unacknowledged, int deliveriesMax, int waitingMembers, long returned) {
        this(undelivered, unacknowledged, deliveriesMax, waitingMembers, returned, false, false);
    }
}
