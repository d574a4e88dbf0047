package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Reads pages of streams from their leaders. Futures complete on any thread. Thread-safe.
final class StreamReader {
    /// Beyond the request's own wait. A request is lost with the leader that has it.
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

    private static final int ATTEMPTS = 6;
    private static final Executor BACKOFF = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

    private final StationBackend backend;

    StreamReader(StationBackend backend) {
        this.backend = backend;
    }

    /// Fails with `NOT_FOUND` once the stream is deleted, and with `UNAVAILABLE` while no leader responds.
    CompletableFuture<ReadPage> read(long streamId, ReadRequest request) {
        return read(streamId, request, ATTEMPTS);
    }

    private CompletableFuture<ReadPage> read(long streamId, ReadRequest request, int attempts) {
        StreamRef stream = backend.directory().stream(streamId);
        if (stream == null) {
            return CompletableFuture.failedFuture(new StationException(Kind.NOT_FOUND, "the station was deleted"));
        }
        if (attempts == 0) {
            return CompletableFuture.failedFuture(
                    new StationException(Kind.UNAVAILABLE, "the leader of " + stream.name() + " did not respond"));
        }
        Duration timeout = ATTEMPT_TIMEOUT.plusMillis(request.waitMillis());
        return backend.inquiries()
                .ask(stream.group(), LeaderSubjects.READ + stream.name(), request.toBytes(), timeout)
                .exceptionally(_ -> new byte[0])
                .thenCompose(response -> {
                    ReadPage page = response.length == 0 ? null : ReadPage.parse(response);
                    return page != null && page.streamId() == streamId
                            ? CompletableFuture.completedFuture(page)
                            : CompletableFuture.runAsync(() -> {}, BACKOFF)
                                    .thenCompose(_ -> read(streamId, request, attempts - 1));
                });
    }
}
