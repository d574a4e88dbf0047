package dev.stationmaster.engine.leaf;

import dev.stationmaster.engine.auth.SubjectSpace;
import dev.stationmaster.engine.metrics.TrafficCounter;

/// One leaf node connection at a moment.
///
/// @param id the number by which the router identifies it
/// @param spoke whether this broker opened the connection
/// @param roundTripNanos 0 when not measured yet
public record LeafReport(
        int id,
        String name,
        boolean spoke,
        SubjectSpace space,
        String ip,
        int port,
        long roundTripNanos,
        TrafficCounter.Totals traffic) {}
