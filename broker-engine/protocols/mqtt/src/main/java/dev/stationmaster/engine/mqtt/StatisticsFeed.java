package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.TopicAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Sends the [BrokerStatistics] to a session that subscribes to them: all at first, as retained messages, and then
/// those that have changed. Confined to the event loop.
final class StatisticsFeed {
    private static final long INTERVAL_SECONDS = 10;

    private final SessionScope scope;
    private final Runnable onAvailable;
    private final Map<TopicFilter, MqttSubscription> subscriptions = new LinkedHashMap<>(0);

    /// By topic, so that a client that does not read has only the newest values waiting.
    private final Map<String, Update> pending = new LinkedHashMap<>(0);

    private Map<String, String> previous = Map.of();
    private boolean isScheduled;

    record Update(ApplicationMessage message, PacketWriter.Options options) {}

    StatisticsFeed(SessionScope scope, Runnable onAvailable) {
        this.scope = scope;
        this.onAvailable = onAvailable;
    }

    /// Ignores a subscription to other topics.
    void add(MqttSubscription subscription, boolean sendsRetained) {
        TopicFilter filter = subscription.filter();
        if (filter.isShared()
                || !filter.firstLevel().equals("$SYS")
                || !scope.client().topics().mayReadSome(TopicAddress.DEFAULT_STATION, filter.pattern())) {
            return;
        }
        subscriptions.put(filter, subscription);
        Map<String, String> values = scope.services().statistics().values();
        if (sendsRetained) {
            values.forEach((topic, value) -> offer(subscription, topic, value, true));
        }
        if (!isScheduled) {
            previous = values;
            schedule();
        }
    }

    void remove(TopicFilter filter) {
        subscriptions.remove(filter);
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    /// Call only while [#hasPending].
    Update take() {
        return Objects.requireNonNull(pending.remove(pending.keySet().iterator().next()));
    }

    private void schedule() {
        isScheduled = true;
        scope.loop().schedule(this::refresh, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void refresh() {
        isScheduled = false;
        if (subscriptions.isEmpty() || scope.connection().isClosed()) {
            return;
        }
        Map<String, String> values = scope.services().statistics().values();
        values.forEach((topic, value) -> {
            if (!value.equals(previous.get(topic))) {
                subscriptions.values().forEach(each -> offer(each, topic, value, each.retainAsPublished()));
            }
        });
        previous = values;
        schedule();
        onAvailable.run();
    }

    private void offer(MqttSubscription subscription, String topic, String value, boolean isRetained) {
        if (subscription.filter().matches(topic)
                && scope.client().topics().mayRead(TopicAddress.DEFAULT_STATION, topic)) {
            ApplicationMessage message = new ApplicationMessage(
                    topic, 0, true, MessageProperties.NONE, 0, value.getBytes(StandardCharsets.UTF_8));
            pending.put(topic, new Update(message, subscription.optionsFor(message, isRetained)));
        }
    }
}
