package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// One line of the response to `POST /api/console/restore`. The last one has `result` or `error`.
///
/// @param step what is being restored, such as `station orders`
/// @param fraction of the messages that are restored, from 0 to 1
public record RestoreProgress(
        String step,
        double fraction,
        @Nullable RestorePlan result,
        @Nullable ErrorView error) {}
