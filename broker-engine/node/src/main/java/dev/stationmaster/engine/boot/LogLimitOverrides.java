package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.LogLimits;
import java.util.Map;

/// Reads the [LogLimits] from environment variables.
final class LogLimitOverrides {
    private static final long BYTES_MIN = 64 << 10;
    private static final long BYTES_MAX = 1L << 40;

    private LogLimitOverrides() {}

    /// An empty variable counts as unset.
    ///
    /// @throws StartFailure if a value is not a number in the allowed range
    static LogLimits from(Map<String, String> environment) {
        return new LogLimits(
                read(environment, "STATIONMASTER_CHECKPOINT_BYTES", LogLimits.DEFAULT.checkpointBytes()),
                read(environment, "STATIONMASTER_LOG_RETENTION_BYTES", LogLimits.DEFAULT.retentionBytes()));
    }

    private static long read(Map<String, String> environment, String variable, long otherwise) {
        String value = environment.getOrDefault(variable, "").strip();
        if (value.isEmpty()) {
            return otherwise;
        }
        long bytes = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
        if (bytes < BYTES_MIN || bytes > BYTES_MAX) {
            throw new StartFailure(
                    "SM-CONFIG",
                    "%s is '%s', but must be a number of bytes between %s and %s"
                            .formatted(variable, value, BYTES_MIN, BYTES_MAX),
                    2,
                    null);
        }
        return bytes;
    }
}
