package dev.stationmaster.desktop.compatibility;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.stationmaster.desktop.fault.SystemFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/// Sets the date on which a cluster writes or opens a fixture.
final class FixtureClock {
    /// In the past, because a cluster whose clock is behind its data changes the timestamps of messages.
    static final Instant RECORDED = Instant.parse("2026-01-02T00:00:00Z");

    private FixtureClock() {}

    /// Returns the environment for a cluster whose clock starts at `time`. Skips the test where that is not possible.
    static Map<String, String> startingAt(Instant time, Path temporary) throws IOException, InterruptedException {
        SystemFaults faults = SystemFaults.compile(temporary.resolve("faults"))
                .orElseGet(() -> abort("Setting the clock requires Linux and a C compiler"));
        Duration shift = Duration.between(Instant.now(), time);
        for (int node = SystemFaults.OTHER_PROCESSES; node <= 3; node++) {
            faults.shiftClock(node, shift);
        }
        return faults.environment();
    }
}
