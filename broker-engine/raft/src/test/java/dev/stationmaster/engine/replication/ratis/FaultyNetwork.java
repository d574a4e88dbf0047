package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;

/// Delays, duplicates, reorders, drops and holds the Raft requests between nodes, between gRPC and Ratis.
final class FaultyNetwork implements AutoCloseable {
    private record Link(int from, int to) {}

    private final Random random;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    /// As with TCP, what was sent on a blocked link may arrive when it is healed.
    private final Map<Link, CompletableFuture<Void>> blocked = new ConcurrentHashMap<>();
    private final Set<Integer> down = ConcurrentHashMap.newKeySet();
    private volatile int faultPercent;

    /// A follower replays merged heartbeats through [#decorate], so they suffer the same faults.
    final DirectHeartbeats heartbeats = new DirectHeartbeats();

    FaultyNetwork(long seed) {
        this.random = new Random(seed);
    }

    void setFaultPercent(int percent) {
        faultPercent = percent;
    }

    void block(int from, int to) {
        blocked.putIfAbsent(new Link(from, to), new CompletableFuture<>());
    }

    void isolate(int node) {
        for (int other = 1; other <= 5; other++) {
            block(node, other);
            block(other, node);
        }
    }

    void heal() {
        List<CompletableFuture<Void>> links = List.copyOf(blocked.values());
        blocked.clear();
        // Not on this thread: a delivery blocks while its recipient is paused.
        links.forEach(link -> threads.execute(() -> link.complete(null)));
    }

    /// Nothing reaches or leaves the node until [#connect].
    void disconnect(int node) {
        down.add(node);
    }

    void connect(int node) {
        down.remove(node);
    }

    RaftServer decorate(int node, RaftServer server) {
        return ElectionGate.proxy(RaftServer.class, (_, method, arguments) -> switch (arguments == null
                ? null
                : arguments[0]) {
            case AppendEntriesRequestProto append ->
                send(append.getServerRequest(), node, () -> server.appendEntriesAsync(append));
            case RequestVoteRequestProto vote -> call(vote.getServerRequest(), node, () -> server.requestVote(vote));
            case InstallSnapshotRequestProto snapshot ->
                call(snapshot.getServerRequest(), node, () -> server.installSnapshot(snapshot));
            case StartLeaderElectionRequestProto transfer ->
                call(transfer.getServerRequest(), node, () -> server.startLeaderElection(transfer));
            case null, default -> ElectionGate.forward(server, method, arguments);
        });
    }

    private <T> T call(RaftRpcRequestProto header, int to, Callable<T> request) throws IOException {
        try {
            return send(header, to, () -> CompletableFuture.completedFuture(request.call()))
                    .join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    private <T> CompletableFuture<T> send(RaftRpcRequestProto header, int to, Callable<CompletableFuture<T>> request)
            throws IOException {
        int from = header.getRequestorId().toStringUtf8().charAt(1) - '0';
        Link link = new Link(from, to);
        if (isFaulty()) {
            var _ = delay(400).thenCompose(_ -> pass(link)).thenCompose(_ -> deliver(request));
        }
        CompletableFuture<T> response = pass(link)
                .thenCompose(_ -> deliver(request))
                .thenCompose(reply -> pass(new Link(to, from)).thenApply(_ -> reply));
        if (response.isCompletedExceptionally()) {
            throw new IOException(response.exceptionNow());
        }
        return response;
    }

    private static <T> CompletableFuture<T> deliver(Callable<CompletableFuture<T>> request) {
        try {
            return request.call();
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> pass(Link link) {
        if (down.contains(link.from()) || (isFaulty() && random.nextInt(4) == 0)) {
            return CompletableFuture.failedFuture(new IOException("connection reset"));
        }
        CompletableFuture<Void> held = blocked.get(link);
        CompletableFuture<Void> arrival = held != null
                ? held.thenCompose(_ -> delay(5))
                : isFaulty() ? delay(60) : CompletableFuture.completedFuture(null);
        return arrival.thenRun(() -> {
            if (down.contains(link.to())) {
                throw new UncheckedIOException(new IOException("connection refused"));
            }
        });
    }

    private boolean isFaulty() {
        return random.nextInt(100) < faultPercent;
    }

    private CompletableFuture<Void> delay(int millisMax) {
        return CompletableFuture.runAsync(
                () -> {}, CompletableFuture.delayedExecutor(random.nextInt(millisMax), TimeUnit.MILLISECONDS, threads));
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
