package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.NodeLiveness;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the wills of a process that has ended before its clients are admitted again. The [SessionSweeper] would do
/// so seconds later, when a will would replace what its device has published since. Thread-safe.
final class OrphanedSessions {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedSessions.class);
    private static final int CONCURRENCY = 128;

    /// After this time clients are admitted anyway, and each waits only for its own earlier will.
    private static final long START_SECONDS_MAX = 5;

    private final SessionIndex index;
    private final SessionRecords sessions;
    private final NodeLiveness liveness;
    private final CompletableFuture<Boolean> started;

    /// @param loaded completes when the index is complete
    OrphanedSessions(
            SessionIndex index, SessionRecords sessions, NodeLiveness liveness, CompletableFuture<Void> loaded) {
        this.index = index;
        this.sessions = sessions;
        this.liveness = liveness;
        this.started = loaded.thenCompose(_ -> settle(index.summaries().keySet().stream(), liveness::isPredecessor))
                .completeOnTimeout(false, START_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /// Completes on any thread, and never fails. A device without a client ID is recognized by its will.
    CompletableFuture<Boolean> settleBefore(ConnectRequest request, String user) {
        Will will = request.will();
        return will == null ? started : started.thenCompose(_ -> settleSame(index.withSameWill(user, will)));
    }

    /// A will that several sessions share identifies no device, and their node may only be unreachable for a moment.
    private CompletableFuture<Boolean> settleSame(List<String> names) {
        return settle(
                names.stream(),
                process -> liveness.isPredecessor(process) || (names.size() == 1 && !liveness.isReachable(process)));
    }

    private CompletableFuture<Boolean> settle(Stream<String> names, Predicate<String> hasEnded) {
        List<Orphan> orphans = names.flatMap(
                        name -> Stream.ofNullable(index.summaries().get(name))
                                .filter(SessionIndex.Summary::isConnectedWithWill)
                                .map(SessionIndex.Summary::presence)
                                .filter(presence -> hasEnded.test(presence.process()))
                                .map(presence -> new Orphan(name, presence)))
                .toList();
        return orphans.isEmpty() ? CompletableFuture.completedFuture(true) : BlockingCalls.supply(() -> sweep(orphans));
    }

    private record Orphan(String name, SessionRecord.Presence presence) {}

    private boolean sweep(List<Orphan> orphans) {
        Queue<CompletableFuture<Void>> inFlight = new ArrayDeque<>();
        for (Orphan orphan : orphans) {
            if (inFlight.size() == CONCURRENCY) {
                awaitQuietly(inFlight.remove());
            }
            inFlight.add(sessions.sweep(orphan.name(), orphan.presence(), true));
        }
        inFlight.forEach(OrphanedSessions::awaitQuietly);
        return true;
    }

    private static void awaitQuietly(CompletableFuture<Void> sweep) {
        try {
            BlockingCalls.await(sweep.thenApply(_ -> true));
        } catch (StationException e) {
            LOG.debug("Failed to settle an orphaned session; the sweep will retry: {}", e.getMessage());
        }
    }
}
