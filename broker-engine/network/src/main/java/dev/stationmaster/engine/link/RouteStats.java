package dev.stationmaster.engine.link;

import dev.stationmaster.engine.metrics.TrafficCounter;
import java.time.Instant;

/// The connections between this node and another one, summed. Raft replication uses another port and is not counted.
///
/// @param slot the number by which the router identifies the other node
/// @param start when the connection for core messages was established
/// @param roundTripNanos 0 when not measured yet
public record RouteStats(
        int slot,
        String host,
        int port,
        Instant start,
        long roundTripNanos,
        long pendingBytes,
        TrafficCounter.Totals traffic) {}
