package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.ClientFlows;
import dev.stationmaster.gateway.broker.OptionalRequests;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.StationView.LiveSubscriber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// What only their nodes know about a station's MQTT, AMQP and gRPC clients. The fields are those of [StationView].
record ProtocolPeers(@Nullable List<LiveSubscriber> subscribers, Map<String, String> producerLabels) {
    static CompletableFuture<ProtocolPeers> request(OptionalRequests nodes, String station) {
        return CompletableFuture.supplyAsync(
                () -> nodes.send(ClientFlows.SUBJECT, new ClientFlows.Request(station, Set.of()), ClientFlows.class)
                        .map(ProtocolPeers::of)
                        .orElse(new ProtocolPeers(null, Map.of())),
                Thread::startVirtualThread);
    }

    private static ProtocolPeers of(ClientFlows flows) {
        Map<String, LiveSubscriber> subscribers = new TreeMap<>();
        Map<String, String> labels = new HashMap<>();
        for (ClientFlows.FlowClient client : flows.clients()) {
            client.listens()
                    .forEach(each -> subscribers.merge(
                            client.name(), new LiveSubscriber(client.name(), 1, each.perSecond()), ProtocolPeers::sum));
            if (!client.name().isEmpty() && ClientProtocol.of(client.protocol()).isPresent()) {
                client.publishes().forEach(each -> labels.put(each.producer(), client.name()));
            }
        }
        boolean isUnknown = subscribers.isEmpty() && !flows.silentNodes().isEmpty();
        return new ProtocolPeers(isUnknown ? null : List.copyOf(subscribers.values()), labels);
    }

    private static LiveSubscriber sum(LiveSubscriber one, LiveSubscriber other) {
        Double rate = one.perSecond() == null || other.perSecond() == null
                ? null
                : (Double) (one.perSecond() + other.perSecond());
        return new LiveSubscriber(one.name(), one.connections() + other.connections(), rate);
    }
}
