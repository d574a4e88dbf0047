package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.time.Ticker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Describes the members of Raft groups for `$SM.API.CLUSTER`. Thread-safe.
///
/// A node assesses its own replicas. One of an earlier release only reports its applied index, so it is assessed
/// here, from one request to the next.
final class MemberViews {
    private final Ticker ticker;

    /// By group and node. Guarded by `this`.
    private final Map<String, SyncTracker> trackers = new HashMap<>();

    MemberViews(Ticker ticker) {
        this.ticker = ticker;
    }

    /// The members that a quorum is counted over. A joining replica gets its vote only after it has caught up, so it is
    /// left out until it is in sync. Without a leader, its vote may be the missing one, and all members are listed.
    ///
    /// @param replies by node; absent for one that did not respond
    List<ObjectNode> describeAll(
            String group,
            List<Integer> members,
            List<Integer> joining,
            Map<Integer, JsonNode> replies,
            @Nullable JsonNode best) {
        boolean hasLeader =
                best != null && best.path("leader").asInt() == best.path("node").asInt();
        List<ObjectNode> described = new ArrayList<>();
        for (int node : members) {
            ObjectNode member = describe(group, node, replies.get(node), best);
            if (!hasLeader || !joining.contains(node) || member.path("inSync").asBoolean()) {
                described.add(member);
            }
        }
        return described;
    }

    /// @param reply of the member's node; null if it did not respond
    /// @param best the most recent view of the group, normally the leader's; null if no member responded
    ObjectNode describe(String group, int node, @Nullable JsonNode reply, @Nullable JsonNode best) {
        ObjectNode member = JsonNodeFactory.instance.objectNode().put("node", node);
        JsonNode view = reply == null ? null : find(reply.path("groups"), "id", group);
        JsonNode replica = reply == null ? null : find(reply.at("/health/replicas"), "group", group);
        long lag = best == null
                ? 0
                : best.path("lags").path(Integer.toString(node)).asLong(0);
        if (view == null || best == null) {
            forget(group, node);
            return member.put("lag", lag)
                    .put("state", "down")
                    .put("inSync", false)
                    .put(
                            "replica",
                            replica == null ? "unknown" : replica.path("state").asString());
        }
        int leader = best.path("leader").asInt();
        long unapplied =
                best.path("commitIndex").asLong() - view.path("appliedIndex").asLong();
        boolean inSync = replica != null ? replica.path("inSync").asBoolean() : observe(group, node, view, best);
        String assumed = inSync ? Replica.IN_SYNC : leader == 0 ? Replica.NO_LEADER : Replica.BEHIND;
        // The leader's match index never decreases, not even for a follower that lost its log.
        return member.put("lag", inSync ? lag : Math.max(lag, unapplied))
                .put("state", node == leader ? "leader" : "follower")
                .put("inSync", inSync)
                .put(
                        "replica",
                        replica == null ? assumed : replica.path("state").asString());
    }

    private synchronized boolean observe(String group, int node, JsonNode view, JsonNode best) {
        SyncTracker tracker = trackers.computeIfAbsent(group + "/" + node, _ -> new SyncTracker());
        return best.path("leader").asInt() == best.path("node").asInt()
                ? tracker.observe(
                        best.path("commitIndex").asLong(),
                        view.path("appliedIndex").asLong(),
                        ticker.nanos())
                : tracker.observeNoLeader(ticker.nanos());
    }

    private synchronized void forget(String group, int node) {
        trackers.remove(group + "/" + node);
    }

    private static @Nullable JsonNode find(JsonNode array, String field, String value) {
        return array.valueStream()
                .filter(element -> element.path(field).asString("").equals(value))
                .findFirst()
                .orElse(null);
    }
}
