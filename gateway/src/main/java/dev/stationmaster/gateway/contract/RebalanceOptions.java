package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `POST /api/console/rebalance`.
///
/// @param dryRun whether to list the moves without starting them
public record RebalanceOptions(@Nullable Boolean dryRun) {}
