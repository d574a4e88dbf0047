package dev.stationmaster.engine.consumer;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// The position of a consumer that comes from another broker.
///
/// @param deliveries for each unacknowledged message, how often it was delivered
public record ImportedPosition(
        long deliveredStreamSequence,
        long deliveredConsumerSequence,
        long ackFloorConsumerSequence,
        SortedMap<Long, Integer> deliveries) {

    /// Limits the position to the messages that were imported; a backup under load archives them at another time.
    public ImportedPosition within(long lastSequence, LongPredicate imported) {
        long delivered = Math.clamp(deliveredStreamSequence, 0, lastSequence);
        SortedMap<Long, Integer> remaining = new TreeMap<>(deliveries);
        remaining.keySet().removeIf(sequence -> sequence > delivered || !imported.test(sequence));
        return new ImportedPosition(
                delivered, Math.max(0, deliveredConsumerSequence), Math.max(0, ackFloorConsumerSequence), remaining);
    }
}
