package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import java.time.Duration;
import java.util.Optional;

/// The cluster's [Topology] in the meta group. Thread-safe.
public final class TopologyStore {
    private final MetaDirectory directory;
    private final ChangeSteps steps;

    public TopologyStore(MetaDirectory directory, GroupHost groups) {
        this.directory = directory;
        this.steps = new ChangeSteps(
                (command, handler) -> groups.proposeRaw(GroupId.META, command, handler),
                groups.features(),
                groups,
                Duration.ZERO);
    }

    /// What this node has applied; empty until the cluster is first scaled.
    public Optional<Topology> applied() {
        return Optional.ofNullable(directory.topology());
    }

    /// Stores a topology unless one of the same or a later epoch is stored. Blocks for the outcome.
    ///
    /// @return false if it was refused or the outcome is unknown
    public boolean tryStore(Topology topology) {
        return steps.meta(new MetaCommand.SetTopology(topology)).join() instanceof Outcome.Done;
    }
}
