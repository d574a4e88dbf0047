package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.NodeLiveness;
import dev.stationmaster.engine.stationclient.PeerRequests;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Carries out the steps of a [StationDeletion] on each node. Thread-safe.
final class DeletionSteps {
    /// How long connected subscribers may take to catch up.
    static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private static final long STEP_MILLIS_MAX = DRAIN_TIMEOUT.toMillis() + 1000;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(STEP_MILLIS_MAX + 500);
    /// A hold ends by itself, in case its last step is lost.
    private static final long HOLD_SECONDS_MAX = 30;

    private static final long QUERY_MILLIS_MAX = 250;
    private static final long OWNER_POLL_MILLIS = 500;
    private static final Duration DIRECTORY_POLL = Duration.ofMillis(5);

    private final ClientIdRegistry clients;
    private final StationClient node;
    private final NodeLiveness liveness;
    private final PeerRequests peers;
    /// By the deletion's ID.
    private final Map<String, Hold> holds = new ConcurrentHashMap<>();

    enum Phase {
        /// Publishes to the station's topics, and connections that resume a session, wait from here on.
        HOLD,
        /// Connected subscribers catch up.
        DRAIN,
        /// The station is gone; sessions put what was saved of it before their other sources.
        DELETED,
        RELEASE
    }

    /// Sent between nodes as JSON.
    ///
    /// @param id of the deletion
    /// @param process the one that carries it out
    /// @param last for `DRAIN`, the last sequence of each partition
    record Step(int version, Phase phase, String id, String process, long stationId, String station, List<Long> last) {}

    /// @param isContended whether another deletion of the station is running
    /// @param hasSubscribers for `HOLD`, whether a connected session may have a filter that concerns the station
    record Response(int version, boolean isContended, boolean hasSubscribers, List<ShareMember> members) {}

    private record Hold(String station, CompletableFuture<Void> released) {}

    DeletionSteps(StationServices stations, ClientIdRegistry clients) {
        this.clients = clients;
        this.liveness = stations.liveness();
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-deletions");
        this.peers = stations.servePeers(
                "mqtt-deletion",
                request -> BlockingCalls.supply(
                        () -> RecordJson.write(run(RecordJson.read("deletion step", request, Step.class)))));
    }

    /// Completes on any thread when publishes to the station may continue; null if they need not wait.
    @Nullable
    CompletableFuture<Void> holdOn(String station) {
        if (holds.isEmpty()) {
            return null;
        }
        return holds.values().stream()
                .filter(hold ->
                        hold.station().equals(station) && !hold.released().isDone())
                .map(Hold::released)
                .findAny()
                .orElse(null);
    }

    /// Completes on any thread when the deletions that are running now have ended.
    CompletableFuture<Void> ended() {
        return CompletableFuture.allOf(
                holds.values().stream().map(Hold::released).toArray(CompletableFuture<?>[]::new));
    }

    /// Blocks. A node or a session that does not respond in time is left out.
    List<Response> runEverywhere(Step step) {
        CompletableFuture<List<byte[]>> others = peers.askOthers(RecordJson.write(step), RESPONSE_TIMEOUT);
        List<Response> responses = new ArrayList<>(List.of(run(step)));
        BlockingCalls.await(others)
                .forEach(json -> responses.add(RecordJson.read("deletion step", json, Response.class)));
        return responses;
    }

    /// As [#runEverywhere] without waiting for the other nodes.
    void startEverywhere(Step step) {
        var _ = peers.askOthers(RecordJson.write(step), RESPONSE_TIMEOUT);
        run(step);
    }

    private Response run(Step step) {
        switch (step.phase()) {
            case HOLD -> {
                if (!tryHold(step)) {
                    return new Response(RecordJson.VERSION, true, true, List.of());
                }
            }
            case DRAIN -> {}
            case DELETED -> awaitGone(step);
            case RELEASE -> {
                Optional.ofNullable(holds.get(step.id()))
                        .ifPresent(hold -> hold.released().complete(null));
                return new Response(RecordJson.VERSION, false, false, List.of());
            }
        }
        List<CompletableFuture<List<ShareMember>>> results = clients.holders().stream()
                .map(holder -> holder.onDeletionStep(step)
                        .exceptionally(_ -> List.of())
                        .completeOnTimeout(List.of(), STEP_MILLIS_MAX, TimeUnit.MILLISECONDS))
                .toList();
        List<ShareMember> members =
                results.stream().flatMap(result -> result.join().stream()).toList();
        return new Response(
                RecordJson.VERSION, false, step.phase() == Phase.HOLD && hasSubscribers(step.station()), members);
    }

    private boolean hasSubscribers(String station) {
        List<CompletableFuture<Boolean>> results = clients.holders().stream()
                .map(holder -> holder.subscribesTo(station)
                        .exceptionally(_ -> true)
                        .completeOnTimeout(true, QUERY_MILLIS_MAX, TimeUnit.MILLISECONDS))
                .toList();
        return results.stream().anyMatch(CompletableFuture::join);
    }

    /// @return false if another deletion holds the station as well
    private synchronized boolean tryHold(Step step) {
        boolean isFirst = holdOn(step.station()) == null;
        Hold hold = new Hold(step.station(), new CompletableFuture<>());
        holds.put(step.id(), hold);
        hold.released()
                .completeOnTimeout(null, HOLD_SECONDS_MAX, TimeUnit.SECONDS)
                .thenRun(() -> holds.remove(step.id()));
        releaseIfOrphaned(hold, step.process());
        return isFirst;
    }

    /// The clients of a failed node reconnect at once, and must not wait for a deletion that it had begun.
    private void releaseIfOrphaned(Hold hold, String process) {
        CompletableFuture.delayedExecutor(OWNER_POLL_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (!liveness.isReachable(process)) {
                        hold.released().complete(null);
                    } else if (!hold.released().isDone()) {
                        releaseIfOrphaned(hold, process);
                    }
                });
    }

    private void awaitGone(Step step) {
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        while (node.station(step.station())
                        .filter(station -> station.id() == step.stationId())
                        .isPresent()
                && System.nanoTime() - deadline < 0) {
            BlockingCalls.backOff(DIRECTORY_POLL);
        }
    }
}
