package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// The starts of all nodes during `up`. The cluster starts if a quorum of them does. Thread-safe.
final class NodeStarts {
    private final int count;
    private final TreeSet<Integer> ready = new TreeSet<>();
    private final TreeMap<Integer, RuntimeException> failed = new TreeMap<>();
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    /// @param starts by node; each completes when the node is ready
    NodeStarts(Map<Integer, ? extends CompletableFuture<?>> starts) {
        this.count = starts.size();
        starts.forEach((node, start) -> start.whenComplete((_, cause) -> {
            if (cause == null) {
                onReady(node);
            } else {
                onFailed(node, Supervisor.unwrapped(cause));
            }
        }));
    }

    /// Completes when each node is ready or has failed; fails as soon as a quorum is impossible.
    CompletableFuture<Void> settled() {
        return settled;
    }

    synchronized List<Integer> ready() {
        return List.copyOf(ready);
    }

    synchronized boolean hasQuorum() {
        return ready.size() > count / 2;
    }

    /// Counts each node that is still starting as failed.
    synchronized void giveUp(String why) {
        for (int node = 1; node <= count; node++) {
            if (!ready.contains(node) && !failed.containsKey(node)) {
                onFailed(node, ClusterException.failed("SM-START-TIMEOUT", Supervised.nodeName(node) + " " + why));
            }
        }
    }

    /// Also for a node that was ready but turns out not to serve.
    synchronized void onFailed(int node, RuntimeException cause) {
        ready.remove(node);
        failed.put(node, cause);
        update();
    }

    /// Why each failed node did not start.
    synchronized List<String> problems() {
        return failed.values().stream()
                .map(cause -> String.valueOf(cause.getMessage()))
                .toList();
    }

    /// Why the cluster cannot start; only valid without a quorum.
    synchronized RuntimeException noQuorum() {
        Collection<RuntimeException> causes = failed.values();
        RuntimeException first = failed.firstEntry().getValue();
        if (count == 1 || !(first instanceof ClusterException known)) {
            return first;
        }
        boolean disksLost = causes.stream()
                .anyMatch(cause -> cause instanceof ClusterException refusal
                        && RecoveryAdvice.LOST_DISK_CODES.contains(refusal.code()));
        String text = causes.size() + " of " + count + " nodes failed to start, so there is no quorum. "
                + (disksLost
                        ? "`node replace` needs a quorum: restore the disks, or run `stationmaster recover`. "
                        : "")
                + causes.stream().map(Throwable::getMessage).collect(Collectors.joining(". "));
        return new ClusterException(disksLost ? "SM-NO-QUORUM" : known.code(), known.exitCode(), text, first);
    }

    private synchronized void onReady(int node) {
        if (!failed.containsKey(node)) {
            ready.add(node);
            update();
        }
    }

    private void update() {
        if (count - failed.size() <= count / 2) {
            settled.completeExceptionally(noQuorum());
        } else if (ready.size() + failed.size() == count) {
            settled.complete(null);
        }
    }
}
