package dev.stationmaster.gateway.contract;

/// The part of a [GroupLedger] that is counted from feature level 7. The first three are terms of its equation. The
/// others are parts of its `deadLettered`, and leave out dead letters that the group no longer has on record.
///
/// @param forwarded passed to a queue's dead-letter exchange
/// @param discarded rejected or past their last delivery in a station that keeps no dead letters
/// @param saved copied to the backlog of an offline MQTT session
/// @param resent dead letters that were resent and then acknowledged
/// @param republished dead letters that were resent to a station
/// @param dropped dead letters that a user dropped
/// @param expired dead letters that reached the end of their retention
public record DispositionCounts(
        long forwarded, long discarded, long saved, long resent, long republished, long dropped, long expired) {
    public DispositionCounts plus(DispositionCounts other) {
        return new DispositionCounts(
                forwarded + other.forwarded,
                discarded + other.discarded,
                saved + other.saved,
                resent + other.resent,
                republished + other.republished,
                dropped + other.dropped,
                expired + other.expired);
    }
}
