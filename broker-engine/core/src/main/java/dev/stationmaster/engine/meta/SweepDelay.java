package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Postpones the deletion of expired rows after the date has jumped forward, so that a wrong date can be corrected
/// first. A sleep or a long stop looks the same, and only keeps rows a little longer.
///
/// The state is a setting, so it outlasts restarts and elections: the time of the last sweep in milliseconds, and the
/// number of sweeps that were skipped since.
final class SweepDelay {
    /// An hour of running time.
    static final int SWEEPS_SKIPPED = 30;

    private static final Logger LOG = LoggerFactory.getLogger(SweepDelay.class);
    private static final String KEY = "row-sweep.last";
    private static final Duration JUMP_MIN = Duration.ofHours(1);

    private SweepDelay() {}

    /// Returns whether this sweep may delete rows.
    static boolean tryBegin(SettingsStore settings, Instant now) {
        String current = now.toEpochMilli() + " 0";
        String[] state = settings.get(KEY)
                .filter(value -> value.matches("[0-9]{1,18} [0-9]{1,9}"))
                .orElse(current)
                .split(" ", -1);
        Instant last = Instant.ofEpochMilli(Long.parseLong(state[0]));
        int skipped = Integer.parseInt(state[1]);
        boolean isDelayed = now.isAfter(last.plus(JUMP_MIN)) && skipped < SWEEPS_SKIPPED;
        if (isDelayed && skipped == 0) {
            LOG.info(
                    "The date moved from {} to {}; expired dead letters and audit entries are kept for another hour",
                    last,
                    now);
        }
        settings.put(KEY, isDelayed ? state[0] + " " + (skipped + 1) : current);
        return !isDelayed;
    }
}
