package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.jsapi.Inquiries;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.partition.ReplicaUsage;
import dev.stationmaster.engine.replication.GroupId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/// What this node's replicas of one account hold, and how many API errors it returned as their leader. Needs no other
/// node, so it works without a quorum. A replica that does not respond in time counts with its last values.
/// Thread-safe.
public final class LocalUsage {
    private final int node;
    private final GroupHost groups;
    private final Inquiries inquiries;
    private final Map<GroupId, ReplicaUsage> lastUsage = new ConcurrentHashMap<>();

    /// A leader counts errors from 0 in each term; these add them up. Guarded by `this`.
    private final Map<GroupId, TermErrors> lastErrors = new HashMap<>();

    private long errors;

    private record TermErrors(long term, long count) {}

    /// @param replicas empty if one of them has never responded
    /// @param replicatedGroups data groups with a replica here and on other nodes
    record Totals(Optional<ReplicaUsage> replicas, long leaderErrors, long replicatedGroups) {}

    public LocalUsage(int node, GroupHost groups, Inquiries inquiries) {
        this.node = node;
        this.groups = groups;
        this.inquiries = inquiries;
    }

    /// Waits up to `timeout`.
    Totals measure(Duration timeout) {
        List<GroupStatus> held = groups.status().stream()
                .filter(status -> !status.group().equals(GroupId.META))
                .toList();
        List<CompletableFuture<Void>> requests = new ArrayList<>();
        for (GroupStatus status : held) {
            GroupId group = status.group();
            requests.add(ReplicaUsage.ask(groups, group, node).thenAccept(usage -> lastUsage.put(group, usage)));
            if (status.leader() == node) {
                requests.add(inquiries
                        .ask(group, LeaderSubjects.TOTALS, new byte[0], timeout)
                        .thenAccept(totals -> addErrors(
                                status,
                                JsonMapper.shared()
                                        .readTree(totals)
                                        .path("errors")
                                        .asLong(0))));
            }
        }
        CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null)
                .join();
        lastUsage.keySet().retainAll(held.stream().map(GroupStatus::group).toList());
        boolean complete = held.stream().allMatch(status -> lastUsage.containsKey(status.group()));
        ReplicaUsage sum = lastUsage.values().stream().reduce(ReplicaUsage.NONE, ReplicaUsage::plus);
        long replicated = held.stream()
                .filter(status -> groups.members(status.group()).size() > 1)
                .count();
        return new Totals(complete ? Optional.of(sum) : Optional.empty(), errors(), replicated);
    }

    private synchronized void addErrors(GroupStatus status, long count) {
        TermErrors last = lastErrors.get(status.group());
        // A group that scaling has removed and created again counts its terms from the start.
        long counted = last == null || last.term() != status.term() ? 0 : last.count();
        if (count > counted) {
            errors += count - counted;
            lastErrors.put(status.group(), new TermErrors(status.term(), count));
        }
    }

    private synchronized long errors() {
        return errors;
    }
}
