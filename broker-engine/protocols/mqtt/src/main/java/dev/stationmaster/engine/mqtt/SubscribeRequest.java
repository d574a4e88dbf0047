package dev.stationmaster.engine.mqtt;

import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import io.netty.handler.codec.mqtt.MqttTopicSubscription;
import java.util.ArrayList;
import java.util.List;

/// A well-formed SUBSCRIBE. Its filters may still be refused one by one.
record SubscribeRequest(int packetId, List<Entry> entries) {
    private static final int FILTERS_MAX = 2 * MqttLimits.SESSION_FILTERS;

    /// @param identifier 0 for none
    record Entry(
            String text,
            int identifier,
            int qos,
            boolean noLocal,
            boolean retainAsPublished,
            MqttSubscriptionOption.RetainedHandlingPolicy retainHandling) {

        /// A shared group gives an unacknowledged message to another member, which QoS 2 forbids.
        int grantedQos(TopicFilter filter) {
            return filter.isShared() ? Math.min(qos, 1) : qos;
        }

        boolean wantsRetained(boolean isNewSubscription) {
            return switch (retainHandling) {
                case SEND_AT_SUBSCRIBE -> true;
                case SEND_AT_SUBSCRIBE_IF_NOT_YET_EXISTS -> isNewSubscription;
                case DONT_SEND_AT_SUBSCRIBE -> false;
            };
        }
    }

    /// @throws MqttException if the connection must be closed
    static SubscribeRequest of(MqttSubscribeMessage packet, ConnectRequest client) {
        boolean isV5 = client.level() == ConnectRequest.LEVEL_V5;
        List<MqttTopicSubscription> requested = packet.payload().topicSubscriptions();
        checkFilters(requested.stream().map(MqttTopicSubscription::topicFilter).toList());
        long identifier = PropertyIds.number(
                packet.idAndPropertiesVariableHeader().properties(), PropertyIds.SUBSCRIPTION_IDENTIFIER, -1);
        if (identifier == 0) {
            throw MqttException.protocolError("subscription identifier must be at least 1");
        }
        List<Entry> entries = new ArrayList<>();
        for (MqttTopicSubscription subscription : requested) {
            MqttSubscriptionOption option = subscription.option();
            if (!isV5 && !option.equals(MqttSubscriptionOption.onlyFromQos(option.qos()))) {
                throw MqttException.malformed("reserved bits of the requested QoS are set");
            }
            if (option.isNoLocal() && subscription.topicFilter().startsWith("$share/")) {
                throw MqttException.protocolError("a shared subscription cannot have the No Local option");
            }
            entries.add(new Entry(
                    subscription.topicFilter(),
                    (int) Math.max(identifier, 0),
                    option.qos().value(),
                    option.isNoLocal() || client.isBridge(),
                    option.isRetainAsPublished() || client.isBridge(),
                    option.retainHandling()));
        }
        return new SubscribeRequest(packet.variableHeader().messageId(), entries);
    }

    /// For SUBSCRIBE and UNSUBSCRIBE.
    ///
    /// @throws MqttException if the connection must be closed
    static void checkFilters(List<String> filters) {
        if (filters.isEmpty()) {
            throw MqttException.protocolError("the packet has no topic filter");
        }
        if (filters.size() > FILTERS_MAX) {
            throw new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "packet with " + filters.size() + " filters exceeds the limit of " + FILTERS_MAX);
        }
        filters.forEach(filter -> TopicNames.requireText("topic filter", filter));
    }

    List<TopicFilter> validFilters() {
        List<TopicFilter> filters = new ArrayList<>();
        for (Entry entry : entries) {
            try {
                filters.add(TopicFilter.parse(entry.text()));
            } catch (MqttException _) {
                // The SUBACK reports it.
            }
        }
        return filters;
    }
}
