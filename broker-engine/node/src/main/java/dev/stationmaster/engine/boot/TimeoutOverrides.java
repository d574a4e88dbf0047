package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The timeouts set by environment variables, which take precedence over configuration files.
///
/// @param election the minimum election timeout; the maximum is twice that
record TimeoutOverrides(Optional<Duration> election, Optional<Duration> login, Optional<Duration> scrubInterval) {
    static final String ELECTION_VARIABLE = "STATIONMASTER_ELECTION_TIMEOUT_MS";
    static final String LOGIN_VARIABLE = "STATIONMASTER_LOGIN_TIMEOUT_MS";
    static final String SCRUB_VARIABLE = "STATIONMASTER_SCRUB_INTERVAL_MS";

    private static final long MILLIS_MIN = 10;
    private static final long MILLIS_MAX = 300_000;

    /// An empty variable counts as unset.
    ///
    /// @throws StartFailure if a value is not a number in the allowed range
    static TimeoutOverrides from(Map<String, String> environment) {
        return new TimeoutOverrides(
                read(environment, ELECTION_VARIABLE),
                read(environment, LOGIN_VARIABLE),
                read(environment, SCRUB_VARIABLE));
    }

    Timeouts applyTo(Timeouts configured) {
        return election.map(configured::withElection)
                .orElse(configured)
                .withLogin(login.orElse(configured.login()))
                .withScrubInterval(scrubInterval.orElse(configured.scrubInterval()));
    }

    private static Optional<Duration> read(Map<String, String> environment, String variable) {
        String value = environment.getOrDefault(variable, "").strip();
        if (value.isEmpty()) {
            return Optional.empty();
        }
        long millis = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
        if (millis < MILLIS_MIN || millis > MILLIS_MAX) {
            throw new StartFailure(
                    "SM-CONFIG",
                    "%s is '%s', but must be a number of milliseconds between %s and %s"
                            .formatted(variable, value, MILLIS_MIN, MILLIS_MAX),
                    2,
                    null);
        }
        return Optional.of(Duration.ofMillis(millis));
    }
}
