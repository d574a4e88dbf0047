package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of [MetaState] that holds the topology, and so keeps streams off groups that are being dropped.
final class TopologyState {
    static final JetStreamError NO_GROUP = new JetStreamError(
            503, 10008, "the cluster is being scaled down and has no Raft group for this number of replicas");

    private static final JetStreamError OUTDATED =
            new JetStreamError(503, 10008, "the cluster's topology was changed by another request");

    private @Nullable Topology topology;
    private List<GroupId> acceptingStreams = List.of();

    /// Null until the cluster is first scaled.
    @Nullable
    Topology get() {
        return topology;
    }

    MetaState.Answer apply(MetaCommand.SetTopology command) {
        if (topology != null && command.topology().epoch() <= topology.epoch()) {
            return new MetaState.Answer.Refused(OUTDATED);
        }
        restore(command.topology());
        return new MetaState.Answer.Nothing();
    }

    void restore(@Nullable Topology stored) {
        topology = stored;
        acceptingStreams = stored == null ? List.of() : stored.layout().acceptingStreams();
    }

    boolean acceptsStreams(GroupId group) {
        return topology == null || acceptingStreams.contains(group);
    }

    /// The proposer chose its candidates from a topology that may be outdated by now.
    List<String> accepting(List<String> candidates) {
        return candidates.stream()
                .filter(name -> acceptsStreams(new GroupId(name)))
                .toList();
    }
}
