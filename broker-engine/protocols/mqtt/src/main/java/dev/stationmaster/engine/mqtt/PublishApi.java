package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import dev.stationmaster.engine.stationclient.MessageHeaders;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TimingProperties;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/// Serves [MqttPublishRequest]. Thread-safe; the handler blocks.
record PublishApi(Supplier<MqttServices> services) {
    void serve(ProtocolApi api) {
        api.serve(MqttPublishRequest.SUBJECT, MqttPublishRequest.class, ApiErrors.withKind(this::publish));
    }

    private MqttPublishRequest.Published publish(MqttPublishRequest request) {
        ApplicationMessage message = messageOf(request);
        StationServices stations = services.get().stations();
        String unavailable = stations.unavailableReason(ApplicationMessage.PROTOCOL);
        unavailable = unavailable.isEmpty() ? stations.upgradeProblem(message.topic()) : unavailable;
        if (!unavailable.isEmpty()) {
            throw new StationException(Kind.UNAVAILABLE, unavailable);
        }
        StationClient client = stations.openDetached(request.user(), ApplicationMessage.PROTOCOL, request.producer());
        MqttPublishRequest.Published published =
                new BlockingPublisher(stations, services.get().retained()).publish(client, message, "");
        if (message.retain()) {
            client.station(published.station())
                    .ifPresent(station -> services.get().cleanup().note(station.id(), station.name()));
        }
        return published;
    }

    private static ApplicationMessage messageOf(MqttPublishRequest request) {
        String problem = MessageTopics.publishProblem(request.topic());
        if (!problem.isEmpty()) {
            throw new StationException(Kind.INVALID, problem);
        }
        List<Header> headers = new ArrayList<>();
        request.headers().forEach((name, value) -> headers.add(header(name, value)));
        if (request.retain() && TimingProperties.isAnyIn(headers)) {
            throw new StationException(Kind.INVALID, "a retained message cannot have a schedule or a TTL");
        }
        return new ApplicationMessage(
                request.topic(),
                1,
                request.retain(),
                MessageProperties.NONE.withUser(headers),
                0,
                Base64.getDecoder().decode(request.payload()));
    }

    private static Header header(String name, String value) {
        if (!TimingProperties.isTiming(name) && !MessageHeaders.isAllowed(name, "")) {
            throw new StationException(
                    Kind.INVALID,
                    "header name '" + name + "' must be printable ASCII without spaces and colons, and must not begin"
                            + " with Nats-, $memphis or sm-");
        }
        if (!MessageHeaders.isAllowed("name", value)) {
            throw new StationException(
                    Kind.INVALID,
                    "the value of header '" + name + "' must not have control characters or a space at either end");
        }
        return new Header(name, value);
    }
}
