package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects anew to peers that answer nothing. Ratis opens a stream to a follower again when it breaks, but not when
/// its heartbeats are only left unanswered: a follower behind a half-open connection would never hear of its leader.
final class SilentPeers implements AutoCloseable {
    /// Longer than a pause of the other process; elections take a tenth of it.
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);

    private final Duration timeout;
    private final Supplier<Collection<RatisLog>> logs;
    private final Connections connections;
    private final Map<Integer, Long> connectedAnew = new HashMap<>();
    private final SilenceWarnings warnings;
    private final long createdNanos = System.nanoTime();
    private final Worker worker;

    interface Connections {
        /// Closes the connections to a node, which are opened again when they are needed. May block for seconds.
        void reset(int node);
    }

    SilentPeers(
            Duration timeout,
            Supplier<Collection<RatisLog>> logs,
            Connections connections,
            Supplier<IdleDetector> idle) {
        this.timeout = timeout;
        this.logs = logs;
        this.connections = connections;
        this.warnings = new SilenceWarnings(timeout);
        Duration period = timeout.dividedBy(4);
        this.worker = Worker.paced("raft silent peers", period, () -> idle.get().pause(period, timeout), this::look);
    }

    void start() {
        worker.start();
    }

    Worker worker() {
        return worker;
    }

    private void look() {
        Set<Integer> silent = new HashSet<>();
        logs.get().forEach(log -> silent.addAll(log.silentFollowers(timeout)));
        warnings.update(silent, Duration.ofNanos(System.nanoTime() - createdNanos));
        connectedAnew.keySet().retainAll(silent);
        silent.forEach(this::connectAnew);
    }

    private void connectAnew(int node) {
        long now = System.nanoTime();
        Long before = connectedAnew.get(node);
        if (before != null && now - before < timeout.toNanos()) {
            return;
        }
        if (before == null) {
            LOG.info("Reconnecting to node {} after {} s without a response", node, timeout.toSeconds());
        }
        connectedAnew.put(node, now);
        connections.reset(node);
    }

    @Override
    public void close() {
        worker.close();
    }
}
