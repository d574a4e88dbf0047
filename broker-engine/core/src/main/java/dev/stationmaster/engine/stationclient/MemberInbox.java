package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.router.Subscriber;
import dev.stationmaster.engine.router.Subscription;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A member's exchange with the leaders: its requests, their numbered reply subjects, and the move of what arrives to
/// the client's executor. Confined to that executor, except [#deliver].
final class MemberInbox implements Subscriber {
    private static final long CONFIRM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final StationBackend backend;
    private final ClientIdentity identity;
    private final Executor executor;
    private final Consumer<Message> receiver;
    private final String prefix;
    private final List<Subscription> subscriptions = new ArrayList<>(2);
    private final Queue<Message> arrived = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isDrainQueued = new AtomicBoolean();

    /// By request number, oldest first.
    private final Map<Long, Confirmation> confirmations = new LinkedHashMap<>();

    private long lastNumber;

    private record Confirmation(CompletableFuture<Void> recorded, long deadlineNanos) {}

    /// @param prefix of its reply subjects, unique in the cluster, with a final dot
    MemberInbox(
            StationBackend backend,
            ClientIdentity identity,
            Executor executor,
            String prefix,
            Consumer<Message> receiver) {
        this.backend = backend;
        this.identity = identity;
        this.executor = executor;
        this.prefix = prefix;
        this.receiver = receiver;
    }

    void open() {
        subscribe(prefix + "*", "");
    }

    Subscription subscribe(String pattern, String queue) {
        subscriptions.add(backend.router().subscribe(pattern, queue, this));
        return subscriptions.getLast();
    }

    void close() {
        subscriptions.forEach(backend.router()::unsubscribe);
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /// The number of the request that a status answers; 0 for any other message.
    long numberOf(Message message) {
        return !message.hasReply() && message.subject().startsWith(prefix)
                ? Long.parseLong(message.subject().substring(prefix.length()))
                : 0;
    }

    /// @param number 0 for no reply
    /// @return false if the station was deleted
    boolean send(StreamRef partition, String subject, long number, byte[] payload) {
        StreamRef current = backend.directory().stream(partition.id());
        if (current != null) {
            Message request = new Message(subject, number == 0 ? "" : prefix + number, HeaderBlock.NONE, payload);
            backend.groups().request(current.group(), new GroupRequest(request, identity));
        }
        return current != null;
    }

    /// Sends to an ack subject, and completes when the leader has recorded its consumer's progress.
    CompletableFuture<Void> sendConfirmed(StreamRef partition, String ackSubject, byte[] payload) {
        CompletableFuture<Void> recorded = new CompletableFuture<>();
        long number = nextNumber();
        if (send(partition, ackSubject, number, payload)) {
            confirmations.put(number, new Confirmation(recorded, System.nanoTime() + CONFIRM_TIMEOUT_NANOS));
        } else {
            recorded.completeExceptionally(new StationException(Kind.NOT_FOUND, "the station was deleted"));
        }
        return recorded;
    }

    boolean awaitsConfirmation() {
        return !confirmations.isEmpty();
    }

    void onTick(long nowNanos) {
        while (!confirmations.isEmpty()) {
            Map.Entry<Long, Confirmation> oldest =
                    confirmations.entrySet().iterator().next();
            if (nowNanos - oldest.getValue().deadlineNanos() < 0) {
                return;
            }
            confirmations.remove(oldest.getKey());
            oldest.getValue()
                    .recorded()
                    .completeExceptionally(
                            new StationException(Kind.UNAVAILABLE, "the leader did not confirm the settlement"));
        }
    }

    @Override
    public void deliver(Subscription subscription, Message message) {
        arrived.add(message);
        if (!isDrainQueued.get() && isDrainQueued.compareAndSet(false, true)) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        isDrainQueued.set(false);
        for (Message message = arrived.poll(); message != null; message = arrived.poll()) {
            Confirmation confirmation = confirmations.isEmpty() ? null : confirmations.remove(numberOf(message));
            if (confirmation == null) {
                receiver.accept(message);
            } else if (message.hasHeaders()) {
                confirmation
                        .recorded()
                        .completeExceptionally(new StationException(Kind.NOT_FOUND, "the group was deleted"));
            } else {
                confirmation.recorded().complete(null);
            }
        }
    }
}
