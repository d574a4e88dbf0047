package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ReplicatedLogs.DiskIds;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// Adds new members and nodes with a replaced disk to the groups that this node leads, and removes leaving ones. It
/// asks each member that does not respond in
/// Raft for its disk id. Nothing is stored, so the next leader repeats a change that was interrupted.
final class PeerReplacement {
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(4);
    private static final long TRANSFER_MILLIS = 2000;

    private final Supplier<Collection<RatisLog>> logs;
    private final Supplier<DiskIds> diskIds;

    /// Lookups by node, each used in one turn. Confined to the worker.
    private final Map<Integer, CompletableFuture<String>> lookups = new HashMap<>();

    private PeerReplacement(Supplier<Collection<RatisLog>> logs, Supplier<DiskIds> diskIds) {
        this.logs = logs;
        this.diskIds = diskIds;
    }

    static Worker worker(Supplier<Collection<RatisLog>> logs, Supplier<DiskIds> diskIds, Supplier<IdleDetector> idle) {
        return Worker.paced(
                "raft peer replacement",
                PERIOD,
                () -> idle.get().pause(PERIOD, IDLE_PERIOD),
                new PeerReplacement(logs, diskIds)::turn);
    }

    private void turn() {
        Map<Integer, String> found = new HashMap<>();
        lookups.forEach((node, lookup) -> {
            if (lookup.state() == Future.State.SUCCESS) {
                found.put(node, lookup.resultNow());
            }
        });
        lookups.values().removeIf(CompletableFuture::isDone);
        for (RatisLog log : logs.get()) {
            if (log.members().canRemove()) {
                if (log.members().isLeaving()) {
                    log.transferLeadership(0, TRANSFER_MILLIS);
                } else {
                    log.members().removeOne();
                }
            }
            for (int node : log.members().absent()) {
                log.onActivity();
                String diskId = found.get(node);
                if (diskId == null) {
                    lookups.computeIfAbsent(node, diskIds.get()::of);
                } else if (log.members().isNeglected(node)) {
                    log.transferLeadership(0, TRANSFER_MILLIS);
                } else {
                    log.members().admit(node, diskId);
                }
            }
        }
    }
}
