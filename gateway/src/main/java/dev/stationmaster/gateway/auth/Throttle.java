package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.Refusal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/// Slows down guessing of passwords: after five failures in a row a caller waits before he may try that name again,
/// longer each time. Others who come from elsewhere may log in under the name meanwhile. Thread-safe.
final class Throttle {
    private static final int FREE_FAILURES = 5;
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final int REMEMBERED_MAX = 1000;

    private record Guesser(String address, String name) {}

    private record Failures(int count, Instant since, Instant until) {}

    private final Clock clock;
    /// Whose last failure is longest ago is forgotten first.
    private final Map<Guesser, Failures> failures = new LinkedHashMap<>();

    Throttle(Clock clock) {
        this.clock = clock;
    }

    /// @throws Refusal while the caller has to wait
    synchronized void check(String address, String name) {
        Failures former = failures.get(new Guesser(address, name));
        Instant now = clock.instant();
        // A clock that was set back must not prolong the wait.
        if (former != null && !now.isBefore(former.since) && now.isBefore(former.until)) {
            // Rounded up: who waits that long is let in.
            long seconds = Duration.between(now, former.until).plusMillis(999).toSeconds();
            throw Refusal.tooOften(
                    "SM-LOGIN-THROTTLED",
                    "Too many failed login attempts for " + name + " from " + address + "; try again in " + seconds
                            + " s",
                    seconds);
        }
    }

    synchronized void failed(String address, String name) {
        Guesser guesser = new Guesser(address, name);
        Failures former = failures.remove(guesser);
        int count = former == null ? 1 : former.count + 1;
        long seconds =
                count < FREE_FAILURES ? 0 : Math.min(WAIT_MAX.toSeconds(), 1L << Math.min(count - FREE_FAILURES, 10));
        Instant now = clock.instant();
        failures.put(guesser, new Failures(count, now, now.plusSeconds(seconds)));
        if (failures.size() > REMEMBERED_MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    synchronized void succeeded(String address, String name) {
        failures.remove(new Guesser(address, name));
    }
}
