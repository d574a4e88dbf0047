package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Runs steps that wait for the cluster one after the other, on virtual threads.
final class BlockingCalls {
    /// A future may never complete once the node has stopped.
    private static final long TIMEOUT_SECONDS = 60;

    private static final Executor VIRTUAL_THREADS =
            task -> Thread.ofVirtual().name("mqtt-session").start(task);

    private BlockingCalls() {}

    static <T> CompletableFuture<T> supply(Supplier<T> steps) {
        return CompletableFuture.supplyAsync(steps, VIRTUAL_THREADS);
    }

    static CompletableFuture<Void> run(Runnable steps) {
        return CompletableFuture.runAsync(steps, VIRTUAL_THREADS);
    }

    /// @throws StationException if it fails
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw StationException.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException _) {
            throw new StationException(Kind.UNAVAILABLE, "no response within " + TIMEOUT_SECONDS + " s");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new StationException(Kind.UNAVAILABLE, "the node is stopping");
        }
    }

    static void backOff(long millis) {
        await(new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS));
    }
}
