package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqp.ContentAssembler.Content;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.QueueHeaders.Origin;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Checks, routes and stores the messages that a channel publishes. Confined to the event loop.
final class ChannelPublisher {
    /// Messages without a copy also wait for their turn to be confirmed, and the station client does not count them.
    private static final int IN_FLIGHT_MAX = 4096;

    private static final String CC = "CC";
    private static final String BCC = "BCC";

    private final ConnectionScope scope;
    private final AmqpChannel channel;
    private final Confirms confirms;
    private final DirectReplies replies;
    private final Transaction transaction;
    private final MessageRouter router;
    private final Rights rights;
    private final ExchangeCounters counters;
    private final ChannelSamples samples;
    private final String defaultExchange;

    ChannelPublisher(
            ConnectionScope scope,
            AmqpChannel channel,
            Confirms confirms,
            DirectReplies replies,
            Transaction transaction) {
        this.scope = scope;
        this.channel = channel;
        this.confirms = confirms;
        this.replies = replies;
        this.transaction = transaction;
        this.router = scope.services().router();
        this.rights = new Rights(scope.client());
        this.counters = scope.services().counters();
        this.samples = new ChannelSamples(scope);
        this.defaultExchange = scope.host().qualify("");
    }

    /// @return completes when the next frame may be handled
    CompletableFuture<Void> publish(Content content) {
        Envelope sent = content.envelope();
        scope.counters()
                .onMessageReceived(content.body().length + sent.properties().encoded().length);
        return route(content);
    }

    private CompletableFuture<Void> route(Content content) {
        Envelope sent = content.envelope();
        if (sent.exchange().isEmpty()) {
            publishToQueues(content);
        } else {
            String name = scope.host().qualify(sent.exchange());
            rights.requirePublish(name, routingKeys(sent));
            Exchange exchange = exchange(name);
            Optional<TopicAddress> topic = exchange.name().equals(Exchange.TOPICS)
                    ? MessageMapping.topicOf(sent.routingKey()).map(scope.client()::locate)
                    : Optional.empty();
            CompletableFuture<Void> hold =
                    topic.isPresent() ? scope.client().holdOn(topic.get().station()) : null;
            if (hold != null) {
                return scope.client().onExecutor(hold).thenCompose(_ -> route(content));
            }
            if (topic.isPresent()
                    && scope.client().station(topic.get().station()).isEmpty()) {
                return scope.client()
                        .admin()
                        .declareTopicStation()
                        .thenRun(() -> publishToExchange(content, exchange, topic));
            }
            publishToExchange(content, exchange, topic);
        }
        return confirms.size() < IN_FLIGHT_MAX ? AmqpChannel.DONE : confirms.drained();
    }

    private Exchange exchange(String name) {
        Exchange exchange =
                scope.services().topology().exchange(name).orElseThrow(() -> AmqpException.notFound("exchange", name));
        if (exchange.isInternal()) {
            throw new AmqpException(ReplyCode.ACCESS_REFUSED, "cannot publish to internal exchange '" + name + "'");
        }
        return exchange;
    }

    private void publishToQueues(Content content) {
        List<Queue> queues = new ArrayList<>(1);
        List<String> replyAddresses = new ArrayList<>(0);
        for (String key : routingKeys(content.envelope())) {
            if (DirectReplies.isAddress(key)) {
                replyAddresses.add(key);
                continue;
            }
            String name = scope.host().qualify(key);
            Optional<Queue> queue = router.destination(name);
            rights.requireSend(
                    Rights.STATION,
                    queue.isPresent()
                            ? queue.get().station()
                            : router.addressOf(name).station());
            queue.ifPresent(queues::add);
        }
        Envelope envelope = prepare(content.envelope());
        if (!replyAddresses.isEmpty()
                && !MessageMapping.timingHeaders(envelope.properties()).isEmpty()) {
            throw AmqpException.precondition("a direct reply is not stored, so it cannot have a schedule or TTL");
        }
        runOrHold(content, queues, () -> {
            boolean isReplied = false;
            for (String address : replyAddresses) {
                isReplied |= replies.send(address, envelope, content.body());
            }
            counters.onDefaultExchange(defaultExchange, queues);
            if (queues.isEmpty() && !isReplied) {
                onUnroutable(defaultExchange, content);
            } else if (!queues.isEmpty()) {
                samples.onRouted(defaultExchange, envelope, content.body(), queues);
            }
            store(envelope, content.body(), queues, Optional.empty());
        });
    }

    /// As in RabbitMQ, a transaction's message is checked and routed when it arrives.
    private void runOrHold(Content content, Collection<Queue> queues, Runnable publish) {
        if (transaction.isSelected()) {
            // An invalid expiration must not fail in the middle of the commit.
            QueueCopy.ttlOf(content.envelope().properties(), queues);
            transaction.hold(content, queues.size(), publish);
        } else {
            publish.run();
        }
    }

    private void publishToExchange(Content content, Exchange exchange, Optional<TopicAddress> topic) {
        Envelope envelope = prepare(content.envelope());
        Collection<Queue> queues = router.route(
                exchange, routingKeys(content.envelope()), envelope.properties().headers(), topic);
        runOrHold(content, queues, () -> {
            // A topic's station stores the message, so it is never dropped.
            if (queues.isEmpty()
                    && (topic.isEmpty() || (content.isMandatory() && !router.mayHaveReaders(topic.get())))) {
                onUnroutable(exchange.name(), content);
            } else if (topic.isEmpty()) {
                samples.onRouted(exchange.name(), envelope, content.body(), queues);
            }
            if (topic.isEmpty() || !queues.isEmpty()) {
                scope.client().countExchange(exchange.name());
            }
            store(envelope, content.body(), queues, topic);
        });
    }

    /// With those in the headers `CC` and `BCC`, RabbitMQ's sender-selected distribution.
    static List<String> routingKeys(Envelope envelope) {
        FieldTable headers = envelope.properties().headers();
        if (headers.get(CC).isEmpty() && headers.get(BCC).isEmpty()) {
            return List.of(envelope.routingKey());
        }
        Stream<String> further = Stream.concat(headers.get(CC).stream(), headers.get(BCC).stream())
                .flatMap(keys -> keys.array().stream())
                .flatMap(key -> key.text().stream())
                .filter(WireFormat::isShort);
        return Stream.concat(Stream.of(envelope.routingKey()), further)
                .distinct()
                .toList();
    }

    /// The envelope as consumers get it.
    private Envelope prepare(Envelope sent) {
        MessageProperties properties = sent.properties();
        String user = scope.client().identity().user();
        // A login ignores the case of the name too.
        if (properties.has(Property.USER_ID)
                && properties
                        .text(Property.USER_ID)
                        .filter(id ->
                                id.equals(user) || id.toLowerCase(Locale.ROOT).equals(user))
                        .isEmpty()) {
            throw AmqpException.precondition("the property user_id is '"
                    + properties.text(Property.USER_ID).orElse("") + "', but the connection's user is '" + user + "'");
        }
        if (properties.text(Property.REPLY_TO).orElse("").equals(DirectReplies.QUEUE)) {
            properties = properties.withText(Property.REPLY_TO, replies.address());
        }
        return sent.with(withoutBcc(properties));
    }

    static MessageProperties withoutBcc(MessageProperties properties) {
        return properties.headers().get(BCC).isPresent()
                ? properties.withHeaders(properties.headers().without(BCC))
                : properties;
    }

    private void onUnroutable(String exchange, Content content) {
        counters.onUnroutable(exchange, content.envelope().routingKey(), content.isMandatory() && channel.isOpen());
        if (content.isMandatory() && channel.isOpen()) {
            Envelope sent = content.envelope();
            scope.out().returnUnroutable(channel.number(), sent.with(withoutBcc(sent.properties())), content.body());
            samples.onRouted(exchange, sent, content.body(), List.of());
        } else {
            samples.onDropped(exchange, content.envelope().routingKey());
        }
    }

    private void store(Envelope envelope, byte[] body, Collection<Queue> queues, Optional<TopicAddress> topic) {
        store(scope.client(), confirms::begin, envelope, body, queues, topic);
    }

    /// @param begin is called once the message is known to be valid
    static void store(
            StationClient client,
            Supplier<CopyResults> begin,
            Envelope envelope,
            byte[] body,
            Collection<Queue> queues,
            Optional<TopicAddress> topic) {
        long ttlMillis = QueueCopy.ttlOf(envelope.properties(), queues);
        List<Header> headers = MessageMapping.plainHeaders(envelope.properties());
        List<Header> timing = MessageMapping.timingHeaders(envelope.properties());
        headers.addAll(timing);
        byte[] stored = timing.isEmpty()
                ? envelope.encode()
                : envelope.with(MessageMapping.withoutTiming(envelope.properties()))
                        .encode();
        QueueCopy copy =
                new QueueCopy(headers, stored, body, envelope.properties().priority(), ttlMillis, "", Origin.PUBLISHED);
        CopyResults message = begin.get();
        if (topic.isPresent()) {
            String station = topic.get().station();
            client.publish(
                    new Publication(
                            station, topic.get().key(), true, headers, stored, body, "", copy.expiresAtMillis(), false),
                    message.expect(Queue.undeclared(station, new QueueAddress(station, QueueAddress.GROUP, false))));
        }
        for (Queue queue : queues) {
            copy.publishTo(queue, client, !envelope.exchange().isEmpty(), message.expect(queue));
        }
        message.seal();
    }
}
