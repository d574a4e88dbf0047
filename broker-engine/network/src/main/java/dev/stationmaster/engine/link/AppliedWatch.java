package dev.stationmaster.engine.link;

import dev.stationmaster.engine.meta.NameChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Knows how far each node that is up has applied the meta group, so that a change of names is answered when everybody
/// knows it, or after a timeout. Thread-safe.
public final class AppliedWatch implements NameChanges.AppliedEverywhere {
    private static final long TIMEOUT_MILLIS_MIN = 500;

    /// Leaves time to respond before a client's request times out.
    private static final long TIMEOUT_MILLIS_MAX = 2_000;

    private record Waiter(long index, CompletableFuture<Void> done) {}

    /// Applied index by node; a node that is down is not in it.
    private final Map<Integer, Long> applied = new ConcurrentHashMap<>();

    private final List<Waiter> waiters = new ArrayList<>();

    private final long timeoutMillis;

    public AppliedWatch(int ownNode) {
        this(ownNode, Duration.ZERO);
    }

    /// @param toleratedPause how long a node may pause without being taken for failed; raises the timeout
    public AppliedWatch(int ownNode, Duration toleratedPause) {
        timeoutMillis = Math.clamp(toleratedPause.toMillis(), TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
        applied.put(ownNode, 0L);
    }

    @Override
    public CompletableFuture<Void> await(long index) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        synchronized (waiters) {
            waiters.add(new Waiter(index, done));
        }
        wake();
        return done.completeOnTimeout(null, timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /// A node has applied up to here.
    public void onApplied(int node, long index) {
        applied.merge(node, index, Math::max);
        wake();
    }

    public void onDown(int node) {
        applied.remove(node);
        wake();
    }

    private void wake() {
        long everywhere =
                applied.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
        List<Waiter> ready;
        synchronized (waiters) {
            ready = waiters.stream()
                    .filter(waiter ->
                            waiter.index() <= everywhere || waiter.done().isDone())
                    .toList();
            waiters.removeAll(ready);
        }
        ready.forEach(waiter -> waiter.done().complete(null));
    }
}
