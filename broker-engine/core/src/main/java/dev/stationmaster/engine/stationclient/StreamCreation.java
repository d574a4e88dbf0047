package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Creates an internal stream and waits until this node's directory has it. One request times out as early as a
/// JetStream client requires, which can be before an election ends, so it is retried.
///
/// @param request asks the meta group for the stream; idempotent
/// @param lookup finds the stream in this node's directory
record StreamCreation(
        String name,
        Supplier<CompletableFuture<Result<StreamRef>>> request,
        Supplier<Optional<StreamRef>> lookup,
        Ticker ticker) {

    /// Leaves time for the last request and the lookup within [BlockingCalls#TIMEOUT_SECONDS].
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(18);

    private static final Duration RETRY_BACKOFF = Duration.ofMillis(100);
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LOOKUP_BACKOFF = Duration.ofMillis(5);
    private static final Result<StreamRef> UNAVAILABLE =
            new Result.Failed<>(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);

    /// Blocks, and fails with a [StationException].
    StreamRef run() {
        long start = ticker.nanos();
        Result<StreamRef> result = BlockingCalls.await(request.get());
        while (result.equals(UNAVAILABLE) && lookup.get().isEmpty() && isWithin(start, RETRY_TIMEOUT)) {
            BlockingCalls.backOff(RETRY_BACKOFF);
            result = BlockingCalls.await(request.get());
        }
        return awaitInDirectory(result);
    }

    /// Also after a failure, because another node may have created the stream at the same time.
    private StreamRef awaitInDirectory(Result<StreamRef> result) {
        long start = ticker.nanos();
        while (lookup.get().isEmpty() && isWithin(start, LOOKUP_TIMEOUT)) {
            BlockingCalls.backOff(LOOKUP_BACKOFF);
        }
        return lookup.get().orElseThrow(() -> {
            String reason = result instanceof Result.Failed<?>(JetStreamError error) ? error.description() : "timeout";
            return new StationException(Kind.UNAVAILABLE, "failed to create stream " + name + ": " + reason);
        });
    }

    private boolean isWithin(long start, Duration timeout) {
        return ticker.nanos() - start < timeout.toNanos();
    }
}
