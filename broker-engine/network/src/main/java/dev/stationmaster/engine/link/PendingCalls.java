package dev.stationmaster.engine.link;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Calls to other nodes that wait for their results. Thread-safe.
final class PendingCalls {
    private static final long TIMEOUT_SECONDS = 10;

    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

    private record Pending(int slot, CompletableFuture<byte[]> result) {}

    /// @param send returns false if the frame was not sent
    CompletableFuture<byte[]> call(int slot, String method, byte[] request, Predicate<LinkFrame.Call> send) {
        long id = lastId.incrementAndGet();
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        pending.put(id, new Pending(slot, result));
        result.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).whenComplete((_, _) -> pending.remove(id));
        if (!send.test(new LinkFrame.Call(id, method, request))) {
            result.completeExceptionally(new IOException("the node is not connected, or runs an older release"));
        }
        return result;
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
