package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.gateway.api.MqttPublishEndpoints;
import dev.stationmaster.gateway.contract.TopicPublishRequest;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Sends the messages of `produce --topic` through the management API, one after the other.
final class TopicProducer {
    private final Remote remote;
    private final String topic;
    private final boolean retains;
    private long stored;

    TopicProducer(Remote remote, String topic, boolean retains) {
        this.remote = remote;
        this.topic = topic;
        this.retains = retains;
    }

    /// @param headers supplies those of each message
    void send(Iterator<byte[]> payloads, Supplier<List<Map.Entry<String, String>>> headers, boolean schedules) {
        Map<String, Object> reply = new LinkedHashMap<>(Map.of("topic", topic));
        long duplicates = 0;
        try (ApiClient api = remote.connect()) {
            while (payloads.hasNext()) {
                MqttPublishRequest.Published last =
                        publish(api, payloads.next(), headers.get(), stored + duplicates > 0);
                stored += last.duplicate() ? 0 : 1;
                duplicates += last.duplicate() ? 1 : 0;
                reply.put("station", last.station());
                reply.put("partition", last.partition());
                reply.put("sequence", last.sequence());
            }
        }
        reply.put("stored", stored);
        reply.put("duplicates", duplicates);
        remote.report(
                reply,
                (schedules ? "Scheduled " : "Published ") + TypedValues.formatCount(stored, "message") + " to topic "
                        + topic
                        + (reply.containsKey("station") ? " in station " + reply.get("station") : "") + "."
                        + (duplicates == 0
                                ? ""
                                : " Skipped " + TypedValues.formatCount(duplicates, "duplicate") + "."));
    }

    long stored() {
        return stored;
    }

    private MqttPublishRequest.Published publish(
            ApiClient api, byte[] payload, List<Map.Entry<String, String>> headers, boolean isRepeated) {
        Map<String, String> named = new LinkedHashMap<>();
        for (Map.Entry<String, String> header : headers) {
            if (named.put(header.getKey(), header.getValue()) != null) {
                throw ClusterException.wrongUsage("Header " + header.getKey() + " cannot be repeated with --topic");
            }
        }
        String encoded = Base64.getEncoder().encodeToString(payload);
        try {
            return api.send(MqttPublishEndpoints.PUBLISH
                    .call()
                    .body(new TopicPublishRequest(topic, retains, encoded, null, named, null, null, isRepeated)));
        } catch (LinkException failure) {
            throw stored == 0
                    ? failure
                    : LinkException.refused(
                            failure.problem().code(),
                            failure.problem().message() + ". Stored "
                                    + TypedValues.formatCount(stored, "earlier message"));
        }
    }
}
