package dev.stationmaster.gateway.attention;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that is read at most once a second, however many clients poll. Thread-safe.
final class Cached<T> {
    private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

    private final Supplier<T> source;
    private @Nullable T value;
    private long readAtNanos;

    Cached(Supplier<T> source) {
        this.source = source;
    }

    synchronized T get() {
        if (value == null || System.nanoTime() - readAtNanos >= FRESH_NANOS) {
            value = source.get();
            readAtNanos = System.nanoTime();
        }
        return value;
    }
}
