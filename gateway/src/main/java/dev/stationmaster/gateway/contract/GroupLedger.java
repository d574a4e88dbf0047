package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// What became of each message that was offered to a consumer group, summed over its partitions:
/// `offered = acknowledged + waiting + inFlight + deadLettered + removed`, plus the messages that `dispositions` counts
/// as forwarded, discarded or saved.
///
/// @param sinceMillis when counting began; the latest such time if the partitions differ
/// @param sinceCreation false if counting began later than the group, at an upgrade or an import
/// @param offered a message that a reset offers again counts again
/// @param lastRemovedMillis null if no message was removed unread
/// @param partial true if a partition did not respond or has no ledger, so that the counts are lower bounds
/// @param dispositions null below feature level 7
public record GroupLedger(
        long sinceMillis,
        boolean sinceCreation,
        long offered,
        long acknowledged,
        long waiting,
        long inFlight,
        long deadLettered,
        RemovalCounts removed,
        @Nullable Long lastRemovedMillis,
        boolean partial,
        @Nullable DispositionCounts dispositions) {

    /// Without `dispositions`.
    public GroupLedger(
            long sinceMillis,
            boolean sinceCreation,
            long offered,
            long acknowledged,
            long waiting,
            long inFlight,
            long deadLettered,
            RemovalCounts removed,
            @Nullable Long lastRemovedMillis,
            boolean partial) {
        this(
                sinceMillis,
                sinceCreation,
                offered,
                acknowledged,
                waiting,
                inFlight,
                deadLettered,
                removed,
                lastRemovedMillis,
                partial,
                null);
    }

    public GroupLedger withDispositions(@Nullable DispositionCounts counts) {
        return new GroupLedger(
                sinceMillis,
                sinceCreation,
                offered,
                acknowledged,
                waiting,
                inFlight,
                deadLettered,
                removed,
                lastRemovedMillis,
                partial,
                counts);
    }
}
