package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Runs dependent requests to the cluster as sequential code on virtual threads. Waiting fails with a
/// [StationException].
public final class BlockingCalls {
    /// A future may never complete once the node has stopped.
    public static final long TIMEOUT_SECONDS = 30;

    private static final Executor VIRTUAL_THREADS =
            task -> Thread.ofVirtual().name("station-request").start(task);

    private BlockingCalls() {}

    public static <T> CompletableFuture<T> supply(Supplier<T> steps) {
        return CompletableFuture.supplyAsync(steps, VIRTUAL_THREADS);
    }

    public static CompletableFuture<Void> run(Runnable steps) {
        return CompletableFuture.runAsync(steps, VIRTUAL_THREADS);
    }

    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw StationException.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException _) {
            throw unavailable("no response within " + TIMEOUT_SECONDS + " s");
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    /// Waits before a retry.
    public static void backOff(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    public static StationException unavailable(String reason) {
        return new StationException(Kind.UNAVAILABLE, "the request was not completed: " + reason);
    }

    private static StationException interrupted() {
        Thread.currentThread().interrupt();
        return unavailable("the node is stopping");
    }
}
