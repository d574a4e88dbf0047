package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Requests from one node's protocol server to the same server on the other nodes. Nothing is stored, and a node that
/// is unreachable or has not started that server is not asked. Thread-safe.
public final class PeerRequests {
    private final StationBackend backend;
    private final Router router;
    private final String prefix;
    private final String inbox;
    private final AtomicLong lastNumber = new AtomicLong();

    /// By reply subject.
    private final Map<String, CompletableFuture<Optional<byte[]>>> pending = new ConcurrentHashMap<>();

    PeerRequests(
            StationBackend backend, String name, String inbox, Function<byte[], CompletableFuture<byte[]>> handler) {
        this.backend = backend;
        this.router = backend.router();
        this.prefix = "_SM.PEER." + name + ".";
        this.inbox = inbox;
        router.subscribe(inbox + "*", "", (_, response) -> onResponse(response));
        router.subscribe(prefix + backend.node(), "", (_, request) -> {
            if (request.hasReply()) {
                handler.apply(request.payload())
                        .thenAccept(response -> router.deliver(request.reply(), Message.of(request.reply(), response)));
            }
        });
    }

    /// As [StationServices#servePeers], for a request that a node serves before it has started those services.
    public static PeerRequests serve(
            StationBackend backend, String name, Function<byte[], CompletableFuture<byte[]>> handler) {
        return new PeerRequests(backend, name, "_SM.MEMBER." + UUID.randomUUID() + ".", handler);
    }

    /// Completes on any thread, with the responses that came in time. Never fails.
    public CompletableFuture<List<byte[]>> askOthers(byte[] request, Duration timeout) {
        List<CompletableFuture<Optional<byte[]>>> responses = new ArrayList<>();
        backend.groups().nodes().forEach(member -> {
            String subject = prefix + member.node();
            if (member.node() != backend.node() && router.hasInterest(subject)) {
                responses.add(ask(subject, request, timeout));
            }
        });
        return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> responses.stream()
                        .flatMap(response -> response.join().stream())
                        .toList());
    }

    private CompletableFuture<Optional<byte[]>> ask(String subject, byte[] request, Duration timeout) {
        String reply = inbox + lastNumber.incrementAndGet();
        CompletableFuture<Optional<byte[]>> response = new CompletableFuture<>();
        pending.put(reply, response);
        router.deliver(subject, new Message(subject, reply, HeaderBlock.NONE, request));
        return response.completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> pending.remove(reply));
    }

    private void onResponse(Message response) {
        CompletableFuture<Optional<byte[]>> awaited = pending.get(response.subject());
        if (awaited != null) {
            awaited.complete(Optional.of(response.payload()));
        }
    }
}
