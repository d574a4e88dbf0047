package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.Consumer;
import io.nats.client.Dispatcher;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamStatusException;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A [BrokerLink] on one connection of the NATS Java client.
///
/// The client tells of a lost connection and of a refused permission beside the request that it concerns;
/// `waiting`
/// brings the two together, so that a caller hears at once instead of running into his timeout.
final class NatsLink implements BrokerLink, ErrorListener, ConnectionListener {
    private static final Logger log = LoggerFactory.getLogger(NatsLink.class);
    /// `code` of a publish of which nobody knows whether it was stored.
    private static final int OUTCOME_UNKNOWN_STATUS = 504;

    private record Waiting(String subject, CompletableFuture<Message> reply, long endTicks) {}

    private final String user;
    private final String connectionId;
    private final java.util.function.Consumer<Connection> onRefused;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final DeadlineTimer sweeps;
    private volatile @Nullable Connection connection;
    private volatile boolean closed;

    /// @param onRefused called when a broker does not let the user in, or no longer; the client would go on and ask
    ///     every other one
    NatsLink(
            String user,
            String connectionId,
            ScheduledExecutorService timer,
            java.util.function.Consumer<Connection> onRefused) {
        this.sweeps = new DeadlineTimer(timer, this::sweep);
        this.user = user;
        this.connectionId = connectionId;
        this.onRefused = onRefused;
    }

    void attach(Connection opened) {
        connection = opened;
        if (closed) {
            close();
        }
    }

    @Override
    public boolean isConnected() {
        Connection c = connection;
        return c != null && c.getStatus() == Connection.Status.CONNECTED;
    }

    @Override
    public boolean isOpen() {
        Connection c = connection;
        return !closed && (c == null || c.getStatus() != Connection.Status.CLOSED);
    }

    @Override
    public String connectionId() {
        return connectionId;
    }

    @Override
    public int maxPayload() {
        return (int) Math.min(Integer.MAX_VALUE, connected().getMaxPayload());
    }

    @Override
    public byte[] request(String subject, byte[] payload, Duration timeout) {
        try {
            return ask(subject, null, payload, timeout).get().getData();
        } catch (ExecutionException e) {
            throw asBrokerException(subject, e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerException(Kind.TIMEOUT, "interrupted while waiting for " + subject, e);
        }
    }

    @Override
    public CompletableFuture<PubAck> publish(Outgoing message, Duration timeout) {
        try {
            Headers headers = headers(message);
            checkSize(headers, message.payload());
            return ask(message.subject(), headers, message.payload(), timeout).handle((reply, failure) -> {
                if (failure != null) {
                    throw asBrokerException(message.subject(), failure);
                }
                return pubAck(reply.getData());
            });
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void checkSize(@Nullable Headers headers, byte[] payload) {
        long max = connected().getMaxPayload();
        long size = payload.length + (headers == null ? 0L : headers.serializedLength());
        if (max > 0 && size > max) {
            throw new BrokerException(
                    Kind.TOO_LARGE,
                    String.format(
                            Locale.ROOT,
                            "nats: maximum payload exceeded: headers and payload are %,d bytes, the limit is %,d bytes",
                            size,
                            max));
        }
    }

    private CompletableFuture<Message> ask(
            String subject, @Nullable Headers headers, byte[] payload, Duration timeout) {
        Connection c = connected();
        CompletableFuture<Message> reply;
        try {
            reply = c.requestWithTimeout(subject, headers, payload, timeout.plusSeconds(1));
        } catch (IllegalStateException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(asBrokerException(subject, e));
        }
        Waiting entry = new Waiting(subject, reply, System.nanoTime() + timeout.toNanos());
        waiting.add(entry);
        if (c.getStatus() != Connection.Status.CONNECTED) {
            // It was lost meanwhile, perhaps before `entry` could be seen by the listener.
            reply.completeExceptionally(lost());
        }
        sweepBy(entry.endTicks);
        return reply.whenComplete((_, _) -> waiting.remove(entry));
    }

    private void sweepBy(long deadlineNanos) {
        try {
            sweeps.runBy(deadlineNanos);
        } catch (RejectedExecutionException _) {
            // The gateway ends.
            waiting.forEach(entry -> entry.reply.completeExceptionally(lost()));
        }
    }

    private void sweep() {
        long nowTicks = System.nanoTime();
        for (Waiting entry : waiting) {
            if (nowTicks - entry.endTicks >= 0) {
                entry.reply.completeExceptionally(new TimeoutException());
            }
        }
        waiting.stream()
                .mapToLong(entry -> entry.endTicks - nowTicks)
                .min()
                .ifPresent(delay -> sweepBy(nowTicks + delay));
    }

    private static PubAck pubAck(byte[] json) {
        try {
            JsonNode ack = Json.mapper().readTree(json);
            JsonNode error = ack.path("error");
            if (error.isObject()) {
                throw refusedAck(error);
            }
            long sequence = ack.path("seq").asLong(0);
            if (sequence <= 0) {
                throw new BrokerException(Kind.REFUSED, "nats: invalid publish ack");
            }
            return new PubAck(
                    ack.path("stream").asString(""),
                    sequence,
                    ack.path("duplicate").asBoolean(false));
        } catch (JacksonException e) {
            throw new BrokerException(Kind.REFUSED, "nats: invalid publish ack", e);
        }
    }

    /// The brokers say whether a publish that failed can still have been stored; what certainly was not may be
    /// sent once more.
    private static BrokerException refusedAck(JsonNode error) {
        int code = error.path("err_code").asInt(0);
        Kind kind;
        if (code == JetStreamApi.TEMPORARILY_UNAVAILABLE) {
            kind = Kind.UNAVAILABLE;
        } else if (TimingHeaders.isInvalidTiming(code)) {
            kind = Kind.INVALID_TIMING;
        } else {
            kind = error.path("code").asInt(0) == OUTCOME_UNKNOWN_STATUS ? Kind.LOST : Kind.REFUSED;
        }
        return new BrokerException(kind, "nats: " + error.path("description").asString("rejected") + " [" + code + "]");
    }

    @Override
    public void send(Outgoing message) {
        try {
            Headers headers = headers(message);
            checkSize(headers, message.payload());
            connected().publish(message.subject(), headers, message.payload());
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw asBrokerException(message.subject(), e);
        }
    }

    @Override
    public List<Delivery> pull(Pull pull) throws InterruptedException {
        Connection c = connected();
        try {
            return NatsPull.fetch(c, pull);
        } catch (IllegalStateException e) {
            throw asBrokerException(pull.stream(), e);
        }
    }

    @Override
    public CompletableFuture<Void> settle(String ackSubject, String verdict, Duration timeout) {
        try {
            return ask(ackSubject, null, verdict.getBytes(StandardCharsets.US_ASCII), timeout)
                    .handle((_, failure) -> {
                        if (failure != null) {
                            throw asBrokerException(ackSubject, failure);
                        }
                        return null;
                    });
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Subscribed subscribe(String subject, BiConsumer<String, byte[]> onMessage) {
        Connection c = connected();
        Dispatcher dispatcher =
                c.createDispatcher(message -> onMessage.accept(message.getSubject(), message.getData()));
        dispatcher.subscribe(subject);
        return () -> c.closeDispatcher(dispatcher);
    }

    @Override
    public Subscribed subscribe(String subject, String group, java.util.function.Consumer<Delivery> onMessage) {
        Connection c = connected();
        Dispatcher dispatcher = c.createDispatcher(message -> onMessage.accept(NatsPull.delivery(message)));
        dispatcher.subscribe(subject, group);
        return () -> c.closeDispatcher(dispatcher);
    }

    private Connection connected() {
        Connection c = connection;
        if (closed || c == null || c.getStatus() != Connection.Status.CONNECTED) {
            throw new BrokerException(Kind.UNAVAILABLE, "no broker is reachable; try again later");
        }
        return c;
    }

    private static @Nullable Headers headers(Outgoing message) {
        return message.headers().isEmpty() ? null : NatsHeaders.of(message.headers());
    }

    private static BrokerException lost() {
        return new BrokerException(Kind.LOST, "the connection to the broker was lost before a response arrived");
    }

    private static BrokerException asBrokerException(String subject, Throwable failure) {
        return switch (failure) {
            case BrokerException e -> e;
            case CompletionException e when e.getCause() != null -> asBrokerException(subject, e.getCause());
            case JetStreamStatusException e -> noResponders(e);
            case CancellationException e -> noResponders(e);
            case TimeoutException e -> new BrokerException(Kind.TIMEOUT, "nats: timeout on " + subject, e);
            case IllegalStateException e ->
                new BrokerException(Kind.LOST, "the connection to the broker was lost before a response arrived", e);
            default -> {
                // The client's own words are for the log: they name its classes.
                log.warn("Request on {} failed", subject, failure);
                yield new BrokerException(Kind.REFUSED, "nats: failed to send the request", failure);
            }
        };
    }

    private static BrokerException noResponders(Throwable cause) {
        return new BrokerException(Kind.NO_RESPONDERS, "nats: no responders available for request", cause);
    }

    @Override
    public void errorOccurred(Connection conn, String error) {
        String lower = error.toLowerCase(Locale.ROOT);
        if (lower.contains("authorization violation") || lower.contains("authentication revoked")) {
            onRefused.accept(conn);
        } else if (lower.contains("permissions violation")) {
            BrokerException refused = new BrokerException(Kind.PERMISSION, error.replace("'", ""));
            waiting.stream()
                    .filter(entry -> error.contains(entry.subject) || !error.contains("\""))
                    .forEach(entry -> entry.reply.completeExceptionally(refused));
        } else {
            log.warn("Broker error on the connection of user {}: {}", user, error);
        }
    }

    @Override
    public void exceptionOccurred(Connection conn, Exception e) {
        log.debug("Error on the broker connection of user {}: {}", user, e.toString());
    }

    @Override
    public void slowConsumerDetected(Connection conn, Consumer consumer) {
        log.warn(
                "Slow consumer on the broker connection of user {}: {} messages dropped",
                user,
                consumer.getDroppedCount());
    }

    // The four-argument form calls this one, and this one is abstract.
    @SuppressWarnings("deprecation")
    @Override
    public void connectionEvent(Connection conn, Events event) {
        if (event == Events.DISCONNECTED || event == Events.CLOSED) {
            waiting.forEach(entry -> entry.reply.completeExceptionally(lost()));
        }
    }

    @Override
    public void close() {
        closed = true;
        Connection c = connection;
        if (c != null) {
            try {
                c.close();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
