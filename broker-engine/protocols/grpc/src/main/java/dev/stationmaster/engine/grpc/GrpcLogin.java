package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.session.ProtocolConnection;
import dev.stationmaster.engine.session.SessionReport;
import dev.stationmaster.engine.stationclient.StationClient;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The calls of one connection that carry the same credentials, and the [StationClient] that they share. Calls wait
/// here for the password check, for backpressure to end and for their turn to create something; a call that ends
/// leaves these queues, so the limit of concurrent calls bounds them. Confined to the connection's event loop.
final class GrpcLogin {
    private final Set<StationCall<?>> calls = new LinkedHashSet<>();
    private final SequencedMap<StationCall<?>, Runnable> awaitingWritable = new LinkedHashMap<>();
    private final SequencedMap<StationCall<?>, Supplier<CompletableFuture<?>>> awaitingTurn = new LinkedHashMap<>();
    private final Map<StationCall<?>, SessionReport.Subscribed> memberships = new LinkedHashMap<>();
    private @Nullable ProtocolConnection row;
    private @Nullable StationClient client;
    private boolean isWatchingWritable;
    private boolean isAdministering;
    private boolean isClosed;

    /// The password is right: starts the calls that waited.
    void open(ProtocolConnection loggedIn, StationClient opened) {
        row = loggedIn;
        client = opened;
        List.copyOf(calls).forEach(StationCall::start);
    }

    /// Whether [#open] was called, after which [#row] and [#client] work.
    boolean hasRow() {
        return row != null;
    }

    ProtocolConnection row() {
        return Objects.requireNonNull(row);
    }

    StationClient client() {
        return Objects.requireNonNull(client);
    }

    boolean isIdle() {
        return hasRow() && calls.isEmpty() && !isAdministering && client().isWritable();
    }

    void add(StationCall<?> call) {
        calls.add(call);
        if (hasRow()) {
            call.start();
        }
    }

    void remove(StationCall<?> call) {
        calls.remove(call);
        awaitingWritable.remove(call);
        awaitingTurn.remove(call);
        if (memberships.remove(call) != null) {
            row().setSubscriptions(List.copyOf(memberships.values()));
        }
    }

    void onJoined(StationCall<?> call, String station, String group) {
        memberships.put(call, new SessionReport.Subscribed(station, group, "", 0, 0));
        row().setSubscriptions(List.copyOf(memberships.values()));
    }

    /// Runs `resume` once the client takes publishes, after the calls that waited longer.
    void whenWritable(StationCall<?> call, Runnable resume) {
        awaitingWritable.put(call, resume);
        watchWritable();
    }

    private void watchWritable() {
        if (!isWatchingWritable && !awaitingWritable.isEmpty()) {
            isWatchingWritable = true;
            client().whenWritable(this::onWritable);
        }
    }

    private void onWritable() {
        while (!awaitingWritable.isEmpty() && client().isWritable()) {
            Map.Entry<StationCall<?>, Runnable> next = awaitingWritable.pollFirstEntry();
            next.getKey().run(next.getValue());
        }
        isWatchingWritable = false;
        watchWritable();
    }

    /// Starts the operation when those of other calls have completed: each occupies a thread and writes to a log.
    ///
    /// @param operation its failure ends the call
    void administer(StationCall<?> call, Supplier<CompletableFuture<?>> operation) {
        awaitingTurn.put(call, operation);
        administerNext();
    }

    private void administerNext() {
        if (isAdministering || awaitingTurn.isEmpty()) {
            return;
        }
        isAdministering = true;
        Map.Entry<StationCall<?>, Supplier<CompletableFuture<?>>> next = awaitingTurn.pollFirstEntry();
        CompletableFuture.completedFuture(next.getValue())
                .thenCompose(Supplier::get)
                .whenCompleteAsync(
                        (_, failure) -> {
                            if (failure != null) {
                                next.getKey().fail(failure);
                            }
                            isAdministering = false;
                            administerNext();
                        },
                        client().executor());
    }

    /// Ends all calls with the status. Only the first call counts.
    void close(Status status) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        List.copyOf(calls).forEach(call -> call.end(status));
        if (client != null) {
            client.close();
        }
    }
}
