package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView.About;
import dev.stationmaster.gateway.events.NewEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Events for nodes that became degraded or recovered, and for messages that were lost, since the last reading.
final class HealthChanges {
    private static final int SEQUENCES_NAMED_MAX = 10;

    private final ClusterReply cluster;
    private final PartitionNames names;
    private final Doubts doubts;
    private final long atMillis;
    private final List<NewEvent> events = new ArrayList<>();
    private final Map<Integer, Long> degradedSince;
    private final Map<String, Long> lostMessages;

    /// @param awaySince by node; not 0 for one that was reported as down, which supersedes that it was degraded
    HealthChanges(
            Seen.Reported reported,
            Map<Integer, Long> awaySince,
            ClusterReply cluster,
            PartitionNames names,
            Doubts doubts,
            long atMillis) {
        this.cluster = cluster;
        this.names = names;
        this.doubts = doubts;
        this.atMillis = atMillis;
        this.degradedSince = new HashMap<>(reported.degradedSince());
        this.lostMessages = new HashMap<>(reported.lostMessages());
        degradedSince.keySet().removeIf(node -> awaySince.getOrDefault(node, 0L) != 0);
        degradedSince
                .keySet()
                .retainAll(
                        cluster.nodeList().stream().map(ClusterReply.Node::id).toList());
        cluster.nodeList().forEach(this::node);
        cluster.groupList().forEach(this::losses);
        cluster.groupList().forEach(group -> cluster.nodeList().forEach(node -> divergedCopies(node, group)));
        cluster.nodeList()
                .forEach(node -> node.recreationList().stream()
                        .filter(reported::isNewLoss)
                        .forEach(one -> recreation(node.id(), one)));
    }

    List<NewEvent> events() {
        return events;
    }

    Seen.Reported reported() {
        return new Seen.Reported(degradedSince, lostMessages);
    }

    private void node(ClusterReply.Node node) {
        int id = node.id();
        Optional<String> problem = node.up() ? cluster.problem(node) : Optional.empty();
        long former = degradedSince.getOrDefault(id, 0L);
        long since = doubts.lostSince("health of node " + id, problem.isPresent(), former, atMillis);
        if (former == 0 && since != 0) {
            degradedSince.put(id, since);
            String text = "Node " + id + " is degraded: " + problem.orElseThrow();
            events.add(new NewEvent(atMillis, EventKind.NODE_DEGRADED, text, About.node(id)));
        } else if (former != 0 && since == 0 && node.up()) {
            degradedSince.remove(id);
            long duration = atMillis - former;
            String text = "Node " + id + " is healthy again after " + Phrases.span(duration);
            events.add(new NewEvent(atMillis, EventKind.NODE_RECOVERED, text, About.node(id), duration));
        }
    }

    /// Every replica counts the same lost message, and counts from its node's start.
    private void losses(ClusterReply.Group group) {
        List<ClusterReply.Node> reporting = cluster.nodeList().stream()
                .filter(node -> replica(node, group).isPresent())
                .toList();
        ClusterReply.Node most = reporting.stream()
                .max(Comparator.comparingLong(node -> lostOn(node, group)))
                .orElse(null);
        if (most == null) {
            return;
        }
        long total = lostOn(most, group);
        long added = total - lostMessages.getOrDefault(group.id(), 0L);
        if (added > 0) {
            String text = (added == 1 ? "1 message was" : added + " messages were")
                    + " lost because no replica has an intact copy: " + which(most, group, added);
            events.add(new NewEvent(atMillis, EventKind.MESSAGES_LOST, text, About.raftGroup(group.id())));
        }
        if (added > 0 || (added < 0 && reporting.size() == group.memberList().size())) {
            lostMessages.put(group.id(), total);
        }
    }

    /// The repair of a diverged replica is often too short for the node to be reported as degraded.
    private void divergedCopies(ClusterReply.Node node, ClusterReply.Group group) {
        List<String> copies =
                replica(node, group).map(NodeHealth.Replica::divergedCopies).orElse(null);
        if (copies == null) {
            return;
        }
        String key = group.id() + " diverged on node " + node.id();
        if (copies.size() > lostMessages.getOrDefault(key, 0L)) {
            String text = "Acknowledged data may be lost: the replica of Raft group " + group.id() + " on node "
                    + node.id() + " differed from the others and was replaced. Its files are kept in "
                    + String.join(", ", copies);
            events.add(new NewEvent(atMillis, EventKind.MESSAGES_LOST, text, About.raftGroup(group.id())));
        }
        if (copies.isEmpty()) {
            lostMessages.remove(key);
        } else {
            lostMessages.put(key, (long) copies.size());
        }
    }

    private void recreation(int node, ClusterReply.Recreation recreation) {
        lostMessages.put(Seen.Reported.key(recreation), (long) recreation.count());
        int more = recreation.count() - recreation.streams().size();
        String text = "Messages and consumer groups were lost with the files of node " + node + ". Restarted empty: "
                + recreation.streams().stream().map(names::describeStream).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more." : ".");
        events.add(new NewEvent(atMillis, EventKind.MESSAGES_LOST, text, About.raftGroup(recreation.group())));
    }

    private String which(ClusterReply.Node node, ClusterReply.Group group, long count) {
        List<ClusterReply.LostMessage> all =
                Objects.<List<ClusterReply.LostMessage>>requireNonNullElse(node.lostMessages(), List.of()).stream()
                        .filter(lost -> lost.group().equals(group.id()))
                        .toList();
        int named = (int) Math.min(Math.min(count, SEQUENCES_NAMED_MAX), all.size());
        if (named == 0) {
            return "in " + names.of(List.of(group.id()));
        }
        return all.subList(all.size() - named, all.size()).stream()
                        .map(lost -> names.ofStream(lost.stream()) + " #" + lost.sequence())
                        .collect(Collectors.joining(", "))
                + (count > named ? " and " + (count - named) + " more" : "");
    }

    private static long lostOn(ClusterReply.Node node, ClusterReply.Group group) {
        return replica(node, group).map(NodeHealth.Replica::lostMessages).orElse(0L);
    }

    private static Optional<NodeHealth.Replica> replica(ClusterReply.Node node, ClusterReply.Group group) {
        return Optional.ofNullable(node.health()).flatMap(health -> health.replica(group.id()));
    }
}
