package dev.stationmaster.gateway.export;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A query whose callers share the execution in flight. Thread-safe.
final class SharedQuery<T> {
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("scrape query").start(task);

    private final Supplier<T> query;
    private final Duration timeout;
    private @Nullable CompletableFuture<T> inFlight;

    SharedQuery(Supplier<T> query, Duration timeout) {
        this.query = query;
        this.timeout = timeout;
    }

    /// Empty if the query fails or times out.
    synchronized CompletableFuture<Optional<T>> run() {
        if (inFlight == null || inFlight.isDone()) {
            inFlight = CompletableFuture.supplyAsync(query, THREADS);
        }
        return inFlight.thenApply(Optional::of)
                .exceptionally(_ -> Optional.empty())
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
