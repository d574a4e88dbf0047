package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.MqttPublishEndpoints;
import dev.stationmaster.gateway.message.TopicSender;

/// Serves [MqttPublishEndpoints].
public record MqttPublishRoutes(TopicSender sender) {
    public void addTo(ApiRouter router) {
        router.add(MqttPublishEndpoints.PUBLISH, request -> sender.send(request.user(), request.body()));
    }
}
