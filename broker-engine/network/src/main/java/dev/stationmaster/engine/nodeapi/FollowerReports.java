package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.PeerRpc;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Lets leaders know which of their followers are behind, damaged, stopped or installing a snapshot. Thread-safe.
///
/// Raft only tells a leader how far a follower's log once matched, not whether the follower applied it or still has
/// it. So a node sends its unhealthy replicas to the other members with each assessment, and an empty list once
/// when they have recovered. A healthy cluster sends nothing.
public final class FollowerReports {
    private static final String METHOD = "unhealthy-replicas";
    private static final Duration EXPIRY = Duration.ofSeconds(3);
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private record Report(List<Replica> replicas, long receivedNanos) {}

    private final int node;
    private final Ticker ticker;
    private final Map<Integer, Report> received = new ConcurrentHashMap<>();

    /// The last call to each node, unless that carried an empty list. Guarded by `this`.
    private final Map<Integer, CompletableFuture<byte[]>> calls = new HashMap<>();

    private volatile List<Replica> ownUnhealthy = List.of();

    public FollowerReports(int node, Ticker ticker) {
        this.node = node;
        this.ticker = ticker;
    }

    /// Receives the reports of other nodes from now on.
    public void serve(PeerRpc peers) {
        peers.register(METHOD, (from, request) -> {
            received.put(from, new Report(List.of(JSON.readValue(request, Replica[].class)), ticker.nanos()));
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /// Reports this node's replicas, with at most one call in flight to each node. A failed call is not retried:
    /// the next assessment follows, and reports expire.
    public synchronized void send(NodeHealth health, GroupHost groups) {
        List<Replica> unhealthy = health.replicas().stream()
                .filter(replica -> !replica.state().equals(Replica.IN_SYNC))
                .filter(replica -> !replica.state().equals(Replica.NO_LEADER))
                .toList();
        ownUnhealthy = unhealthy;
        for (int peer : groups.members(GroupId.META)) {
            CompletableFuture<byte[]> last = calls.get(peer);
            if (peer == node || (last == null ? unhealthy.isEmpty() : !last.isDone())) {
                continue;
            }
            calls.put(peer, groups.peers().call(peer, METHOD, JSON.writeValueAsBytes(unhealthy)));
            if (unhealthy.isEmpty()) {
                calls.remove(peer);
            }
        }
    }

    /// The follower's replica, if it recently reported it as unhealthy.
    public Optional<Replica> unhealthy(int follower, GroupId group) {
        return reportOf(follower).stream()
                .filter(replica -> replica.group().equals(group.name()))
                .findFirst();
    }

    /// Whether a node, this one included, recently had an unhealthy replica.
    public boolean hasUnhealthyReplica(int member) {
        return !(member == node ? ownUnhealthy : reportOf(member)).isEmpty();
    }

    private List<Replica> reportOf(int follower) {
        Report report = received.get(follower);
        return report == null || ticker.nanos() - report.receivedNanos() > EXPIRY.toNanos()
                ? List.of()
                : report.replicas();
    }
}
