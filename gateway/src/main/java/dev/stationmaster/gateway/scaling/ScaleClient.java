package dev.stationmaster.gateway.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JacksonException;

/// The requests that scaling sends to the nodes. Thread-safe; calls block.
public final class ScaleClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(10);
    public static final String CODE = "SM-SCALE";

    /// Sends one request and returns the response.
    public interface Transport {
        String request(String subject, String body) throws IOException;
    }

    private final Transport transport;

    public ScaleClient(Transport transport) {
        this.transport = transport;
    }

    public static ScaleClient over(BrokerLink link) {
        return new ScaleClient(
                (subject, body) -> new String(link.request(subject, body.getBytes(UTF_8), TIMEOUT), UTF_8));
    }

    public ScaleReply scale(ScaleRequest request) {
        return request(ScaleRequest.SUBJECT, request, ScaleReply.class);
    }

    ScaleReply status() {
        return request(ScaleRequest.STATUS_SUBJECT, Map.of(), ScaleReply.class);
    }

    ScaleReply cancel() {
        return request(ScaleRequest.CANCEL_SUBJECT, Map.of(), ScaleReply.class);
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

    public Inventory inventory() {
        return Inventory.read(this::request);
    }

    private <T> T request(String subject, Object body, Class<T> type) {
        try {
            return Json.mapper()
                    .readValue(transport.request(subject, Json.mapper().writeValueAsString(body)), type);
        } catch (IOException | JacksonException cause) {
            throw refusal("the nodes are not responding: " + cause.getMessage());
        }
    }

    static Refusal refusal(String message) {
        return new Refusal(Refusal.Kind.REFUSED, CODE, message);
    }

    /// What the current phase does or waits for.
    public static String describe(ScaleStatus status) {
        String phase = status.phase().replace('-', ' ');
        return status.detail().isEmpty()
                ? phase.substring(0, 1).toUpperCase(Locale.ROOT) + phase.substring(1)
                : status.detail();
    }
}
