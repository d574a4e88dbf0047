package dev.stationmaster.gateway.produce;

import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.OpenProducer;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.gateway.sdk.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Publishes messages for a session as the SDKs do, and waits for the stream's ack.
public final class Produce {
    /// As long as a partition may need to find a new leader.
    private static final Duration FAILOVER_TIME = Duration.ofSeconds(8);

    static final String PRODUCER = "rest-gateway";

    /// What every message of one call has in common.
    ///
    /// @param headers of the message, without the product's own
    /// @param messageId for deduplication
    public record Order(
            Name station, List<Map.Entry<String, String>> headers, Optional<String> messageId, PartitionChoice choice) {
        public Order {
            headers = List.copyOf(headers);
        }

        /// The order for one element of a batch, whose message id must be its own.
        Order ofElement(int index) {
            return new Order(station, headers, messageId.map(id -> id + "-" + index), choice);
        }

        /// Equal ids must fall on one partition, or they are not seen as duplicates.
        PartitionChoice effectiveChoice() {
            return choice instanceof PartitionChoice.RoundRobin && messageId.isPresent()
                    ? new PartitionChoice.Key(messageId.get())
                    : choice;
        }
    }

    private final Duration ackTimeout;
    private final SchemaCheck schemas;

    /// @param ackTimeout how long to wait for the stream's word
    public Produce(Duration ackTimeout, SchemaShelf schemas) {
        this.ackTimeout = ackTimeout;
        this.schemas = new SchemaCheck(schemas);
    }

    /// Publishes one message and returns once it is stored.
    ///
    /// A publish that certainly did not happen is repeated while the cluster finds its leaders; one that may
    /// have
    /// happened only when it carries a message id, by which a second one is recognised.
    ///
    /// @throws BrokerException when it was not stored, or nobody knows
    /// @throws MisfitException when the station's schema refuses it
    /// @throws dev.stationmaster.gateway.Refusal `INVALID` when the station has no such partition
    public PubAck single(Session session, Order order, byte[] payload) {
        if (order.messageId().isPresent()) {
            return Retry.untilReached(FAILOVER_TIME, () -> attempt(session, order, payload));
        }
        return Retry.whileNothingHappened(FAILOVER_TIME, () -> attempt(session, order, payload));
    }

    private PubAck attempt(Session session, Order order, byte[] payload) {
        try {
            return publish(session, order, payload).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BrokerException cause ? forgetful(session, order, cause) : e;
        }
    }

    /// Nobody listened: the station may have been removed, so the next try asks for it anew.
    private static BrokerException forgetful(Session session, Order order, BrokerException e) {
        if (e.kind() == Kind.NO_RESPONDERS) {
            session.stations().forget(order.station());
        }
        return e;
    }

    /// Hands the message to the broker; acks of one session come in the order of these calls.
    CompletableFuture<PubAck> publish(Session session, Order order, byte[] payload) {
        return session.link().publish(message(session, order, payload), ackTimeout);
    }

    /// Publishes without waiting for the ack: the caller asked for that.
    public void withoutAck(Session session, Order order, byte[] payload) {
        session.link().send(message(session, order, payload));
    }

    private Outgoing message(Session session, Order order, byte[] payload) {
        OpenProducer producer = session.stations().producer(order.station());
        int partition = order.effectiveChoice().of(producer.partitions(), producer.turn());
        List<Map.Entry<String, String>> headers = new ArrayList<>(order.headers());
        headers.add(Map.entry("$memphis_producedBy", PRODUCER));
        headers.add(Map.entry("$memphis_connectionId", session.link().connectionId()));
        order.messageId().ifPresent(id -> headers.add(Map.entry("msg-id", id)));
        Outgoing message = new Outgoing(order.station().subject(partition), headers, payload);
        schemas.check(session.link(), producer, partition, message);
        return message;
    }
}
