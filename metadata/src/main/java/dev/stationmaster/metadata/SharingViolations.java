package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Duration;

/// Windows refuses to write, rename or delete a file that another program has open, as virus scanners, indexers and
/// backup programs do for a moment. Other systems do not, so nothing is retried there.
public final class SharingViolations {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_MILLIS_MAX = 500;

    /// An operation that changes nothing when it is refused.
    ///
    /// @param <T> its result
    @FunctionalInterface
    public interface Operation<T> {
        T run() throws IOException;
    }

    private SharingViolations() {}

    /// Whether the failure may be a sharing violation, which has no exception class of its own.
    public static boolean isPossible(OperatingSystem system, IOException failure) {
        return system == OperatingSystem.WINDOWS
                && (failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class);
    }

    /// Retries for a second.
    public static <T> T retry(Operation<T> operation) throws IOException {
        return retry(OperatingSystem.current(), TIMEOUT, operation);
    }

    static <T> T retry(OperatingSystem system, Duration timeout, Operation<T> operation) throws IOException {
        long waitedMillis = 0;
        for (long pauseMillis = 2; ; pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX)) {
            try {
                return operation.run();
            } catch (IOException failure) {
                if (!isPossible(system, failure) || waitedMillis >= timeout.toMillis() || !tryPause(pauseMillis)) {
                    throw failure;
                }
                waitedMillis += pauseMillis;
            }
        }
    }

    private static boolean tryPause(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
