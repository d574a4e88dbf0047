package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.MqttNodeRequests;
import dev.stationmaster.gateway.contract.TopicPublishRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/// Publishes a message to an MQTT topic through a node, which routes it and applies the user's rights. Thread-safe.
public final class TopicSender {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String ID_HEADER = "msg-id";

    private final MqttNodeRequests nodes;

    public TopicSender(BrokerLink link) {
        this.nodes = new MqttNodeRequests(link);
    }

    public MqttPublishRequest.Published send(String user, TopicPublishRequest request) {
        if (request.topic() == null) {
            throw Refusal.invalid("Field 'topic' is missing (expected: an MQTT topic, such as devices/d1/set)");
        }
        Map<String, String> headers = new LinkedHashMap<>();
        MessageSender.withTiming(
                        MessageSender.givenHeaders(request.headers(), request.messageId(), ID_HEADER), request.timing())
                .forEach(header -> headers.put(header.getKey(), header.getValue()));
        MqttPublishRequest publish = new MqttPublishRequest(
                user,
                SendOptions.CONSOLE.producer(),
                request.topic(),
                Boolean.TRUE.equals(request.retain()),
                headers,
                Base64.getEncoder().encodeToString(MessageSender.payload(request.text(), request.payload())));
        return nodes.send(
                MqttPublishRequest.SUBJECT, publish, MqttPublishRequest.Published.class, TIMEOUT, "SM-STATION-UNKNOWN");
    }
}
