package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.meta.LeaderDuty;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Marks the clients of a node that has vanished as gone, once each time: it cannot do that itself. One that was only
/// out of sight mends it ([ClientRoster#confirm]). Confined to the thread of its duty.
public final class LostNodes {
    private static final Logger log = LoggerFactory.getLogger(LostNodes.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final MetadataStores stores;
    private final Supplier<List<Integer>> lost;
    private final Set<Integer> marked = new HashSet<>();

    LostNodes(MetadataStores stores, Supplier<List<Integer>> lost) {
        this.stores = stores;
        this.lost = lost;
    }

    /// @param lost numbers of the nodes that this one has no link to
    public static LeaderDuty duty(MetadataStores stores, Supplier<List<Integer>> lost) {
        return new LeaderDuty("lost nodes", PAUSE, PAUSE, () -> new LostNodes(stores, lost)::look);
    }

    void look() {
        List<Integer> nodes = lost.get();
        marked.retainAll(nodes);
        try {
            for (int node : nodes) {
                if (!marked.contains(node)) {
                    stores.producers().deactivateNode(node);
                    stores.consumers().deactivateNode(node);
                    marked.add(node);
                }
            }
        } catch (MetadataException away) {
            log.debug(
                    "Failed to mark the clients of nodes {} as disconnected; will retry: {}", nodes, away.getMessage());
        }
    }
}
