package dev.stationmaster.gateway.history;

import dev.stationmaster.gateway.format.NewerFormatException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Figures of seven days, the newest ones finely. Written by one thread, read by any.
///
/// Seconds are written as they come. The longer steps are gathered in memory, and after a restart made anew out of the
/// seconds that are still there, so a gateway that is killed loses a second of its past and not a minute.
public final class History implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(History.class);
    /// A round that took long skips a few seconds; only a longer silence is a gap.
    private static final int BRIDGED_MAX = 4;

    private final Level seconds;
    private final Level tens;
    private final Level minutes;
    private final Gathering ten = new Gathering(Resolution.TENS);
    private final Gathering minute = new Gathering(Resolution.MINUTES);
    // Written by the watch thread, read by any that wants the newest.
    private volatile long newest;
    private boolean failing;

    /// @throws UncheckedIOException when the folder cannot be used
    /// @throws NewerFormatException if a newer release wrote one of the files
    public static History open(Path directory) {
        try {
            return new History(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Failed to open the metrics history in " + directory + ": " + e.getMessage(), e);
        }
    }

    private History(Path directory) throws IOException {
        seconds = level(Resolution.SECONDS, directory);
        tens = level(Resolution.TENS, directory);
        minutes = level(Resolution.MINUTES, directory);
        newest = seconds.newest();
        gatherAgain(tens, ten, Resolution.TENS);
        gatherAgain(minutes, minute, Resolution.MINUTES);
    }

    private static Level level(Resolution resolution, Path directory) throws IOException {
        return new Level(resolution, directory.resolve(resolution.name().toLowerCase(Locale.ROOT)));
    }

    private void gatherAgain(Level level, Gathering gathering, Resolution resolution) throws IOException {
        long open = level.newest() + resolution.stepSeconds();
        seconds.replay(
                open, (second, figures) -> gathering.add(second, figures, (step, row) -> write(level, step, row)));
    }

    /// Last second that was recorded, also by a gateway before this one; 0 without any.
    public long newestSecond() {
        return newest;
    }

    /// Keeps the figures of a second; NaN for what is not known. What the disk does not take is lost.
    public void record(long second, Map<Series, Double> figures) {
        if (second == newest) {
            return;
        }
        boolean bridged = second > newest && second - newest <= BRIDGED_MAX;
        for (long each = bridged ? newest + 1 : second; each <= second; each++) {
            write(seconds, each, figures);
            ten.add(each, figures, (step, row) -> write(tens, step, row));
            minute.add(each, figures, (step, row) -> write(minutes, step, row));
        }
        newest = second;
    }

    private void write(Level level, long second, Map<Series, Double> figures) {
        try {
            level.write(second, figures);
            failing = false;
        } catch (ClosedChannelException e) {
            log.debug("The gateway stopped while it was writing the metrics history: {}", e.toString());
        } catch (IOException e) {
            if (!failing) {
                log.warn("Failed to write the metrics history: {}", e.toString());
            }
            failing = true;
        }
    }

    /// The last `span` seconds up to the newest, as finely as they are kept.
    public Lines read(List<Series> wanted, long span) {
        Resolution resolution = Resolution.reaching(span);
        Level level = switch (resolution) {
            case SECONDS -> seconds;
            case TENS -> tens;
            case MINUTES -> minutes;
        };
        int step = resolution.stepSeconds();
        // The step under way is not written yet.
        long last = resolution.stepOf(newest) - (resolution == Resolution.SECONDS ? 0 : step);
        long first = resolution.stepOf(last - Math.min(span, resolution.keptSeconds())) + step;
        return new Lines(step, last, level.read(wanted, first, last));
    }

    @Override
    public void close() {
        for (Level level : List.of(seconds, tens, minutes)) {
            try {
                level.close();
            } catch (IOException e) {
                log.debug("Failed to close the metrics history: {}", e.toString());
            }
        }
    }
}
