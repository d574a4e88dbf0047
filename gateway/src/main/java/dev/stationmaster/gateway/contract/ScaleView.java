package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `GET /api/console/scale`.
///
/// @param supervised whether a supervisor responded
/// @param nodes including those that join or leave; 0 if that is unknown, and the cluster cannot be scaled now
/// @param scaling null if no change is in progress
public record ScaleView(
        boolean supervised, int nodes, @Nullable ScaleProgress scaling) {}
