package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.ingest.Ingest;
import dev.stationmaster.engine.jsapi.Inquiries;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.MetaClient;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.stationapi.StationOperations;
import org.jspecify.annotations.Nullable;

/// The parts of a node that its station clients use.
///
/// @param payloadBytesMax headers plus payload of a message
public record StationBackend(
        int node,
        int payloadBytesMax,
        Directory directory,
        Access access,
        Router router,
        NodeGroups groups,
        MetaClient meta,
        Inquiries inquiries,
        Ingest ingest,
        StationOperations operations) {

    /// By its exact name: the directory also accepts other spellings.
    @Nullable
    StationRef station(String name) {
        StationRef station = directory.station(name);
        return station != null && station.name().equals(name) ? station : null;
    }

    /// Three if the cluster has that many nodes, else one.
    int replicasMax() {
        return groups.nodes().size() >= 3 ? 3 : 1;
    }
}
