package dev.stationmaster.gateway.feed;

import dev.stationmaster.gateway.Json;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// One key for one user, shared by all of that user's connections. Publishes to a new subscriber at once, and to all
/// when the value changes or [#REPEAT] has passed. Thread-safe.
final class FeedTopic {
    static final Duration REFRESH = Duration.ofSeconds(1);
    static final Duration RETRY = Duration.ofSeconds(5);
    static final Duration REPEAT = Duration.ofSeconds(20);

    private final SnapshotSource source;
    private final BiConsumer<String, byte[]> publisher;
    private final LongSupplier nanos;

    /// All guarded by `this`.
    private Set<String> subjects = Set.of();

    private byte @Nullable [] snapshot;
    private boolean refreshing;
    private long nextRefreshNanos;
    private long nextRepeatNanos;

    /// @param publisher of a payload on a subject; does not throw
    FeedTopic(SnapshotSource source, BiConsumer<String, byte[]> publisher, LongSupplier nanos) {
        this.source = source;
        this.publisher = publisher;
        this.nanos = nanos;
        this.nextRefreshNanos = nanos.getAsLong();
    }

    /// Sets the subscribers' subjects, and starts a refresh on `executor` if one is due.
    synchronized void update(Set<String> current, Executor executor) {
        byte[] known = snapshot;
        if (known != null) {
            current.stream()
                    .filter(subject -> !subjects.contains(subject))
                    .forEach(subject -> publisher.accept(subject, known));
        }
        subjects = Set.copyOf(current);
        if (!refreshing && nanos.getAsLong() - nextRefreshNanos >= 0) {
            refreshing = true;
            executor.execute(this::refresh);
        }
    }

    private void refresh() {
        byte[] fresh = null;
        try {
            fresh = source.read().map(Json::bytes).orElse(null);
        } finally {
            onRefreshed(fresh);
        }
    }

    private synchronized void onRefreshed(byte @Nullable [] fresh) {
        long now = nanos.getAsLong();
        if (fresh != null && (!Arrays.equals(fresh, snapshot) || now - nextRepeatNanos >= 0)) {
            subjects.forEach(subject -> publisher.accept(subject, fresh));
            // The repeat is sent with a refresh, so it is due two of them early.
            nextRepeatNanos = now + REPEAT.minus(REFRESH.multipliedBy(2)).toNanos();
        }
        snapshot = fresh;
        nextRefreshNanos = now + (fresh == null ? RETRY : REFRESH).toNanos();
        refreshing = false;
    }
}
