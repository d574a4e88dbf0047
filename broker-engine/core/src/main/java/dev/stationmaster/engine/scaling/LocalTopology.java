package dev.stationmaster.engine.scaling;

import dev.stationmaster.engine.group.Topology;
import java.io.IOException;
import java.util.List;

/// The topology that this node runs with. Thread-safe.
public interface LocalTopology {
    Topology current();

    /// Stores a later topology in the node's directory and opens and closes links and replicas accordingly. Blocks.
    /// May be repeated; an earlier topology is ignored.
    ///
    /// @return false if the node is busy with another call, or is starting or stopping
    /// @throws IOException if this node must not or cannot adopt it
    boolean tryAdopt(Topology next) throws IOException, InterruptedException;

    /// What this node still waits for in the current phase, such as `group r3-2`.
    List<String> pending();
}
