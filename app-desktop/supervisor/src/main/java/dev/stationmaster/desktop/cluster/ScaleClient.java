package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/// The requests that scaling sends to the nodes. They go to node 1, which never leaves. Thread-safe; calls block.
final class ScaleClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Sends one request and returns the response.
    interface Transport {
        String request(String subject, String body) throws IOException;
    }

    private final Transport transport;

    ScaleClient(Transport transport) {
        this.transport = transport;
    }

    static ScaleClient of(ClusterPlan plan) {
        Secrets secrets = plan.secrets();
        return new ScaleClient((subject, body) -> new BrokerProbe(
                        plan.reachableHost(),
                        plan.ports().of(PortKey.CLIENT, 1),
                        plan.tls().map(files -> files.ofOwnClients().clientContext()),
                        TIMEOUT)
                .request(secrets.internalUser(), secrets.internalPassword(), subject, body));
    }

    ScaleReply scale(ScaleRequest request) {
        return request(ScaleRequest.SUBJECT, request, ScaleReply.class);
    }

    MovesReply changeReplicas(String station, int replicas) {
        return request(ReplicasRequest.SUBJECT, new ReplicasRequest(station, replicas, false), MovesReply.class);
    }

    MovesReply moves() {
        return request(MovesReply.SUBJECT, Map.of(), MovesReply.class);
    }

    /// The stations, streams, buckets and object stores that have one replica.
    List<StationsReply.Station> singleReplicaStations() {
        return inventory().where(StoredKind::hasChosenReplicas).stream()
                .map(Inventory.Item::station)
                .filter(station -> station.replicas() == 1)
                .toList();
    }

    Inventory inventory() {
        return Inventory.read(this::request);
    }

    private <T> T request(String subject, Object body, Class<T> type) {
        try {
            return Json.mapper()
                    .readValue(transport.request(subject, Json.mapper().writeValueAsString(body)), type);
        } catch (IOException | JacksonException cause) {
            throw new ClusterException(
                    Scaler.CODE, ClusterException.FAILED, "node 1 is not responding: " + cause.getMessage(), cause);
        }
    }
}
