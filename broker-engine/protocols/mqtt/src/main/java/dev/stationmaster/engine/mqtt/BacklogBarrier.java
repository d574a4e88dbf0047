package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Holds a session's sources on newer stations back until it has received what the default station has now. A topic's
/// messages from before its station was created are there, and must come first. Confined to the event loop.
final class BacklogBarrier {
    private static final long POLL_MILLIS_MIN = 5;
    private static final long POLL_MILLIS_MAX = 500;

    private final SessionScope scope;
    private final Function<List<Long>, CompletableFuture<Boolean>> hasReceived;

    /// Each starts a source.
    private final List<Runnable> held = new ArrayList<>(0);

    private boolean isRunning;

    /// @param hasReceived whether the session has received its messages up to the default station's sequences
    BacklogBarrier(SessionScope scope, Function<List<Long>, CompletableFuture<Boolean>> hasReceived) {
        this.scope = scope;
        this.hasReceived = hasReceived;
    }

    void hold(Runnable start) {
        held.add(start);
    }

    /// Call once the source on the default station is open.
    void run() {
        if (isRunning || held.isEmpty() || scope.connection().isClosed()) {
            return;
        }
        isRunning = true;
        int count = held.size();
        scope.client().lastSequences(TopicAddress.DEFAULT_STATION).whenComplete((last, failure) -> {
            if (failure == null) {
                poll(last, count, POLL_MILLIS_MIN);
            } else if (StationException.of(failure).kind() == StationException.Kind.UNAVAILABLE) {
                scope.loop().schedule(() -> release(0), POLL_MILLIS_MAX, TimeUnit.MILLISECONDS);
            } else {
                release(count);
            }
        });
    }

    private void poll(List<Long> last, int count, long delayMillis) {
        hasReceived.apply(last).whenComplete((isDone, failure) -> {
            if (failure == null && isDone) {
                release(count);
            } else if (!scope.connection().isClosed()) {
                long nextMillis = Math.min(2 * delayMillis, POLL_MILLIS_MAX);
                scope.loop().schedule(() -> poll(last, count, nextMillis), delayMillis, TimeUnit.MILLISECONDS);
            }
        });
    }

    private void release(int count) {
        isRunning = false;
        for (int i = 0; i < count; i++) {
            held.removeFirst().run();
        }
        run();
    }
}
