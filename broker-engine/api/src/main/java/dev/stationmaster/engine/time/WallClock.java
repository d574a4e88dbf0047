package dev.stationmaster.engine.time;

import java.time.Instant;

/// The time of day, which may jump.
@FunctionalInterface
public interface WallClock {
    Instant now();

    /// The machine's.
    static WallClock system() {
        return Instant::now;
    }
}
