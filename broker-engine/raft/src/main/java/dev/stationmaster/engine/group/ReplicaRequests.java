package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Runs requests from other replicas on the group loop, and fails the pending ones when it stops. Thread-safe.
final class ReplicaRequests {
    private final GroupId group;
    private final Predicate<Runnable> tryExecute;

    /// A call from this node has no timeout, and a loop that stops drops its tasks.
    private final Queue<CompletableFuture<byte[]>> pending = new ConcurrentLinkedQueue<>();

    ReplicaRequests(GroupId group, Predicate<Runnable> tryExecute) {
        this.group = group;
        this.tryExecute = tryExecute;
    }

    CompletableFuture<byte[]> submit(Supplier<byte[]> request) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        pending.add(response);
        var _ = response.whenComplete((_, _) -> pending.removeIf(CompletableFuture::isDone));
        Executor onLoop = task -> {
            if (!tryExecute.test(task)) {
                failAsStopped(response);
            }
        };
        return response.completeAsync(request, onLoop);
    }

    void failPending() {
        pending.forEach(this::failAsStopped);
    }

    private void failAsStopped(CompletableFuture<byte[]> response) {
        response.completeExceptionally(new IOException("the replica of group " + group + " has stopped"));
    }
}
