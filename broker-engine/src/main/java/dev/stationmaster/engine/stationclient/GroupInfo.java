package dev.stationmaster.engine.stationclient;

/// A consumer group at one moment, added up over its partitions.
///
/// @param deliveriesMax -1 for no limit
/// @param waitingMembers requests of members that wait for messages; a member without credit has none
public record GroupInfo(long undelivered, long unacknowledged, int deliveriesMax, int waitingMembers) {}
