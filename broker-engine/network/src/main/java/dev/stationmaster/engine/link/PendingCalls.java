package dev.stationmaster.engine.link;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Calls to other nodes that wait for their results. They share one timer, because starting and cancelling one for
/// each call would wake its thread twice. Thread-safe.
final class PendingCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final long timeoutNanos;
    private final AtomicBoolean timerStarted = new AtomicBoolean();
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

    private record Pending(int slot, long deadlineNanos, CompletableFuture<byte[]> result) {}

    PendingCalls() {
        this(TIMEOUT);
    }

    PendingCalls(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
    }

    /// @param send returns false if the frame was not sent
    CompletableFuture<byte[]> call(int slot, String method, byte[] request, Predicate<LinkFrame.Call> send) {
        long id = lastId.incrementAndGet();
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        pending.put(id, new Pending(slot, System.nanoTime() + timeoutNanos, result));
        result.whenComplete((_, _) -> pending.remove(id));
        maybeStartTimer();
        if (!send.test(new LinkFrame.Call(id, method, request))) {
            result.completeExceptionally(new IOException("the node is not connected, or runs an older release"));
        }
        return result;
    }

    private void maybeStartTimer() {
        if (!pending.isEmpty() && timerStarted.compareAndSet(false, true)) {
            long now = System.nanoTime();
            long delay = pending.values().stream()
                    .mapToLong(call -> call.deadlineNanos() - now)
                    .min()
                    .orElse(0);
            CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::expire);
        }
    }

    private void expire() {
        long now = System.nanoTime();
        for (Pending call : pending.values()) {
            if (now - call.deadlineNanos() >= 0) {
                call.result().completeExceptionally(new TimeoutException());
            }
        }
        timerStarted.set(false);
        maybeStartTimer();
    }

    void onResult(LinkFrame.CallResult frame) {
        Pending call = pending.get(frame.id());
        if (call == null) {
            return;
        }
        if (frame.succeeded()) {
            call.result().complete(frame.body());
        } else {
            call.result().completeExceptionally(new IOException(new String(frame.body(), StandardCharsets.UTF_8)));
        }
    }

    void onDisconnected(int slot) {
        for (Pending call : pending.values()) {
            if (call.slot() == slot) {
                call.result().completeExceptionally(new IOException("the connection to the node was lost"));
            }
        }
    }
}
