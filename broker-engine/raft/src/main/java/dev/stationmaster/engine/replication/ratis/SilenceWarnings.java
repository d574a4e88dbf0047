package dev.stationmaster.engine.replication.ratis;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns once of each peer that has become silent. The nodes of a cluster start together, but not equally fast, so the
/// warning is delayed until this node has run for a minute. Confined to one thread.
final class SilenceWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);
    private static final Duration STARTUP_GRACE = Duration.ofMinutes(1);

    private final Duration timeout;
    private final Set<Integer> warned = new HashSet<>();

    /// @param timeout after which a peer counts as silent
    SilenceWarnings(Duration timeout) {
        this.timeout = timeout;
    }

    /// @param silent all nodes that are silent now
    void update(Set<Integer> silent, Duration uptime) {
        warned.retainAll(silent);
        if (uptime.compareTo(STARTUP_GRACE) < 0) {
            return;
        }
        for (int node : silent) {
            if (warned.add(node)) {
                LOG.warn(
                        "Node {} has not accepted any replication request for at least {} s",
                        node,
                        timeout.toSeconds());
            }
        }
    }
}
