package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.RebalanceRequest;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.Rights;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Starts and lists moves of partitions between Raft groups. They continue in the background. Thread-safe.
public final class Moves {
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(20);

    private final BrokerLink link;

    public Moves(BrokerLink link) {
        this.link = link;
    }

    /// The moves in progress of the stations and streams that the user may read.
    ///
    /// @param withFailed whether those that recently failed follow
    public List<StreamMove> list(Rights rights, boolean withFailed) {
        return request(MovesReply.SUBJECT, Map.of("failed", withFailed), LIST_TIMEOUT).stream()
                .filter(move -> rights.mayRead(
                        move.station().isEmpty() ? StationsReply.STREAM + move.stream() : move.station()))
                .toList();
    }

    public List<StreamMove> rebalance(boolean dryRun) {
        return request(RebalanceRequest.SUBJECT, new RebalanceRequest(dryRun), CHANGE_TIMEOUT);
    }

    /// @param name of a station, or `stream:NAME`
    List<StreamMove> changeReplicas(String name, int replicas, boolean dryRun) {
        return request(ReplicasRequest.SUBJECT, new ReplicasRequest(name, replicas, dryRun), CHANGE_TIMEOUT);
    }

    private List<StreamMove> request(String subject, Object body, Duration timeout) {
        MovesReply reply = Json.read(link.request(subject, Json.bytes(body), timeout), MovesReply.class);
        if (!reply.error().isEmpty()) {
            StationError error = StationError.of(reply.code());
            throw new Refusal(StationAdmin.kind(error), error.code(), reply.error());
        }
        return reply.moves();
    }
}
