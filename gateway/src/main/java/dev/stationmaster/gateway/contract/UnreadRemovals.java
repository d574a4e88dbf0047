package dev.stationmaster.gateway.contract;

/// The messages that a consumer group never acknowledged because they were removed, since its ledger began.
///
/// @param lastMillis of the latest removal, since 1970
/// @param warning whether the latest removal is recent, and not all of them were requested
public record UnreadRemovals(RemovalCounts counts, long lastMillis, boolean warning) {}
