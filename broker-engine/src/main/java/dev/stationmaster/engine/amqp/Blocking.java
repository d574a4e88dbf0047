package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.StationException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Declarations take several dependent writes, so they run as sequential code on virtual threads.
final class Blocking {
    static final long TIMEOUT_SECONDS = 30;

    private Blocking() {}

    /// @return completes on the executor
    static <T> CompletableFuture<T> call(Supplier<T> operation, Executor executor) {
        return CompletableFuture.supplyAsync(operation, Thread.ofVirtual().name("amqp-declaration")::start)
                .whenCompleteAsync((_, _) -> {}, executor);
    }

    /// @throws StationException if the future fails or takes too long
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StationException known ? known : unavailable(String.valueOf(e.getCause()));
        } catch (TimeoutException _) {
            throw unavailable("no response within " + TIMEOUT_SECONDS + " s");
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    private static StationException interrupted() {
        Thread.currentThread().interrupt();
        return unavailable("the node is stopping");
    }

    static StationException unavailable(String reason) {
        return new StationException(StationException.Kind.UNAVAILABLE, "the request was not completed: " + reason);
    }
}
