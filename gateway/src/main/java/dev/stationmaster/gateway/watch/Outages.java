package dev.stationmaster.gateway.watch;

import java.util.Map;

/// The failures that have lasted long enough to be events. Times are in milliseconds since 1970.
///
/// @param downSince by node; 0 for one that is up, and absent for one that has never responded
/// @param degradedSince by node, only for degraded ones
/// @param withoutQuorum by Raft group, since when it has no leader; 0 if it has one, but too few in-sync replicas
public record Outages(
        Map<Integer, Long> downSince, Map<Integer, Long> degradedSince, Map<String, Long> withoutQuorum) {}
