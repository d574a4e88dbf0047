package dev.stationmaster.gateway.scaling;

import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.contract.StationsReply;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives three replicas to everything that has one, after the cluster has grown. Confined to one thread.
public final class ReplicaRaise {
    public static final String DESCRIPTION = "Raising stations and streams to 3 replicas";
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRaise.class);

    private final ScaleClient client;
    private boolean requested;

    public ReplicaRaise(ScaleClient client) {
        this.client = client;
    }

    /// Starts the moves at the first call that succeeds. Blocks.
    ///
    /// @return the progress; empty when no move is left
    /// @throws dev.stationmaster.gateway.Refusal if the call must be repeated
    public Optional<String> proceed() {
        if (!requested) {
            client.singleReplicaStations().forEach(this::raise);
            requested = true;
        }
        MovesReply reply = client.moves();
        if (!reply.error().isEmpty()) {
            throw ScaleClient.refusal(reply.error());
        }
        int left = reply.moves().size();
        return left == 0
                ? Optional.empty()
                : Optional.of(DESCRIPTION + ": " + left + (left == 1 ? " partition" : " partitions") + " left");
    }

    private void raise(StationsReply.Station station) {
        MovesReply reply = client.changeReplicas(station.name(), ScalePlanner.RAISED_REPLICAS);
        if (StationError.of(reply.code()) == StationError.UNAVAILABLE) {
            throw ScaleClient.refusal(reply.error());
        }
        if (!reply.error().isEmpty()) {
            LOG.warn("Failed to raise station {} to 3 replicas: {}", station.name(), reply.error());
        }
    }
}
