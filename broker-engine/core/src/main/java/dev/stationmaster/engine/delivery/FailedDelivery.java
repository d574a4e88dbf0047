package dev.stationmaster.engine.delivery;

import dev.stationmaster.metadata.DeadLetter.Delivery.Outcome;
import org.jspecify.annotations.Nullable;

/// A delivery of this leader that did not settle its message.
///
/// @param ticks when it was made
/// @param reader who got it, null when nobody can tell
public record FailedDelivery(long ticks, @Nullable Reader reader, Outcome outcome) {}
