package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `GET /api/console/scale`.
///
/// @param supervised whether a supervisor responded; only a supervisor can add and remove nodes
/// @param nodes including those that join or leave; 0 without a supervisor
/// @param scaling null if no change is in progress
public record ScaleView(
        boolean supervised, int nodes, @Nullable ScaleProgress scaling) {}
