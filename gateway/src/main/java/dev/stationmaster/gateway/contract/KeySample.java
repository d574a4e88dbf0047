package dev.stationmaster.gateway.contract;

/// The keys of the messages that an [OrderView] has marks for.
///
/// @param source what was read, written as [DeliverySettings#orderBy()]
/// @param messages whose key was read; a deleted message has none
/// @param distinct keys among them
/// @param withoutKey messages that lack the key, and would be delivered one at a time in each partition
/// @param inSeveralPartitions keys that have no order, because their messages are in more than one partition
/// @param parallelism the members that order by this key could keep busy: the messages divided by those of the
///     busiest key
/// @param decoded whether keys were read from Protobuf or Avro fields, by which a group cannot be ordered
public record KeySample(
        String source,
        int messages,
        int distinct,
        int withoutKey,
        int inSeveralPartitions,
        int parallelism,
        boolean decoded) {}
