package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.PeerRequests;
import dev.stationmaster.engine.stationclient.StationServices;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The client IDs that are connected to this node. A new connection claims its ID here and on the other nodes, which
/// takes no log write. A node that cannot be asked learns of it from the session's record, if there is one.
/// Thread-safe.
final class ClientIdRegistry {
    private static final Duration EVICTION_TIMEOUT = Duration.ofSeconds(2);
    private static final byte[] GRANTED = {1};
    private static final byte[] REFUSED = {0};

    private final Map<String, Holder> holders = new ConcurrentHashMap<>();
    private final PeerRequests peers;

    /// A connection with a client ID. Called on any thread.
    interface Holder {
        String user();

        String connectionId();

        boolean isClosing();

        /// Closes it, and completes when its session is ready for the next connection.
        CompletableFuture<Void> evict();

        /// As [#evict], for an administrator.
        CompletableFuture<Void> disconnect(String reason);

        /// The session's record was deleted or names another connection, possibly before this one wrote it.
        void onRecordChanged();

        /// Completes on any thread; after `DRAIN`, with the shared subscriptions that no record lists.
        CompletableFuture<List<ShareMember>> onDeletionStep(DeletionSteps.Step step);

        /// Whether one of its filters concerns the station.
        CompletableFuture<Boolean> subscribesTo(String station);
    }

    ClientIdRegistry(StationServices stations) {
        this.peers = stations.servePeers("mqtt-claim", this::handleClaim);
    }

    /// Closes the user's other connections with this ID. [#remove] must follow in any case.
    ///
    /// @param isUnique whether the server made up the ID
    /// @return on any thread: false if another user's connection has the ID
    CompletableFuture<Boolean> claim(String name, Holder claimant, boolean isUnique) {
        Holder previous;
        synchronized (this) {
            previous = holders.get(name);
            if (!mayReplace(previous, claimant.user())) {
                return CompletableFuture.completedFuture(false);
            }
            holders.put(name, claimant);
        }
        if (isUnique) {
            return CompletableFuture.completedFuture(true);
        }
        byte[] request = (name + " " + claimant.user()).getBytes(StandardCharsets.UTF_8);
        return evict(previous)
                .thenCombine(
                        peers.askOthers(request, EVICTION_TIMEOUT),
                        (_, responses) -> responses.stream().noneMatch(response -> Arrays.equals(response, REFUSED)));
    }

    synchronized void remove(String name, Holder holder) {
        holders.remove(name, holder);
    }

    List<Holder> holders() {
        return List.copyOf(holders.values());
    }

    Optional<Holder> holder(String name) {
        return Optional.ofNullable(holders.get(name));
    }

    private CompletableFuture<byte[]> handleClaim(byte[] request) {
        String[] nameAndUser = new String(request, StandardCharsets.UTF_8).split(" ", 2);
        Holder holder = holders.get(nameAndUser[0]);
        return nameAndUser.length == 2 && mayReplace(holder, nameAndUser[1])
                ? evict(holder).thenApply(_ -> GRANTED)
                : CompletableFuture.completedFuture(REFUSED);
    }

    private static boolean mayReplace(@Nullable Holder holder, String user) {
        return holder == null || holder.isClosing() || holder.user().equals(user);
    }

    private static CompletableFuture<Boolean> evict(@Nullable Holder holder) {
        return holder == null
                ? CompletableFuture.completedFuture(true)
                : holder.evict()
                        .thenApply(_ -> true)
                        .completeOnTimeout(false, EVICTION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
