package dev.stationmaster.gateway.feed;

import dev.stationmaster.engine.contract.FeedSubscription;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Outgoing;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the snapshots that feed connections subscribe to. A node's list of subscriptions is its only timer, so it
/// does no work while there are none. Thread-safe.
public final class Feed {
    private static final Logger log = LoggerFactory.getLogger(Feed.class);

    private final BrokerLink link;
    private final FeedKeys keys;
    private final Executor executor;
    private final LongSupplier nanos;
    private final BooleanSupplier isPrimary;

    /// Both guarded by `this`.
    private final Map<TopicId, FeedTopic> topics = new HashMap<>();

    private boolean subscribed;

    private record TopicId(String user, String key) {}

    /// @param link the product's own connection; the feed ends when it is closed
    /// @param isPrimary whether this gateway publishes; with several, only one does
    public Feed(BrokerLink link, ApiReader api, Clock clock, BooleanSupplier isPrimary) {
        this(link, new FeedKeys(api, clock), Thread.ofVirtual().name("feed")::start, System::nanoTime, isPrimary);
    }

    Feed(BrokerLink link, FeedKeys keys, Executor executor, LongSupplier nanos, BooleanSupplier isPrimary) {
        this.link = link;
        this.keys = keys;
        this.executor = executor;
        this.nanos = nanos;
        this.isPrimary = isPrimary;
    }

    /// Starts the feed if the link is up. Call it until [#isStarted]; the link keeps the subscription across
    /// reconnects.
    public synchronized void maybeStart() {
        if (subscribed || !link.isConnected()) {
            return;
        }
        try {
            link.subscribe(FeedSubscription.LIST_SUBJECT, (subject, list) -> {
                if (subject.equals(FeedSubscription.LIST_SUBJECT)) {
                    update(List.of(Json.mapper().readValue(list, FeedSubscription[].class)));
                }
            });
            subscribed = true;
        } catch (BrokerException | IllegalStateException e) {
            log.debug("Failed to start the feed; will retry: {}", e.toString());
        }
    }

    public synchronized boolean isStarted() {
        return subscribed;
    }

    synchronized void update(List<FeedSubscription> subscriptions) {
        Map<TopicId, Set<String>> subjects = subscriptions.stream()
                .filter(_ -> isPrimary.getAsBoolean())
                .collect(Collectors.groupingBy(
                        subscription -> new TopicId(subscription.user(), subscription.key()),
                        Collectors.mapping(FeedSubscription::subject, Collectors.toSet())));
        topics.keySet().retainAll(subjects.keySet());
        subjects.forEach((id, current) -> topics.computeIfAbsent(
                        id,
                        _ -> new FeedTopic(
                                keys.source(id.user(), id.key()),
                                (subject, snapshot) -> publish(id, subject, snapshot),
                                nanos))
                .update(current, executor));
    }

    private void publish(TopicId id, String subject, byte[] snapshot) {
        try {
            link.send(new Outgoing(subject, List.of(), snapshot));
        } catch (BrokerException e) {
            log.warn("Failed to publish feed key {} to user {}: {}", id.key(), id.user(), e.getMessage());
        }
    }
}
