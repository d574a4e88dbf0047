package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView.About;
import dev.stationmaster.gateway.events.NewEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What happened to nodes and leaders between what was seen last and now.
final class ClusterChanges {
    private final PartitionNames names;
    private final Doubts doubts;
    private final long atMillis;
    private final List<NewEvent> events = new ArrayList<>();
    private final Map<Integer, Long> awaySince = new HashMap<>();
    private final Map<String, Seen.Lead> leads = new HashMap<>();

    ClusterChanges(Seen seen, ClusterReply cluster, PartitionNames names, Doubts doubts, long atMillis) {
        this.names = names;
        this.doubts = doubts;
        this.atMillis = atMillis;
        for (ClusterReply.Node node : cluster.nodeList()) {
            Long former = seen.awaySince().get(node.id());
            if (former != null) {
                node(node.id(), node.up(), former);
            } else if (node.up()) {
                newNode(node.id(), seen.awaySince().isEmpty());
            }
        }
        seen.awaySince().keySet().stream()
                .filter(id -> cluster.nodeList().stream().noneMatch(node -> node.id() == id))
                .sorted()
                .forEach(id -> events.add(
                        new NewEvent(atMillis, EventKind.NODE_REMOVED, "Node " + id + " was removed", About.node(id))));
        cluster.groupList().forEach(group -> lead(group, seen.leads().get(group.id()), cluster));
        majorities(cluster, seen.leads(), seen.health());
    }

    /// No node answers at all.
    ClusterChanges(Seen seen, Doubts doubts, long atMillis) {
        this.names = new PartitionNames(List.of());
        this.doubts = doubts;
        this.atMillis = atMillis;
        leads.putAll(seen.leads());
        seen.awaySince().forEach((node, since) -> node(node, false, since));
    }

    private void newNode(int id, boolean isFirstLook) {
        awaySince.put(id, 0L);
        if (!isFirstLook) {
            events.add(new NewEvent(atMillis, EventKind.NODE_UP, "Node " + id + " joined", About.node(id)));
        }
    }

    /// @param former since when it was told to be away, else 0
    private void node(int id, boolean up, long former) {
        long since = doubts.lostSince("node " + id, !up, former, atMillis);
        awaySince.put(id, since);
        if (former == 0 && since != 0) {
            events.add(new NewEvent(atMillis, EventKind.NODE_DOWN, "Node " + id + " is unreachable", About.node(id)));
        } else if (former != 0 && since == 0) {
            long away = atMillis - former;
            events.add(new NewEvent(
                    atMillis,
                    EventKind.NODE_UP,
                    "Node " + id + " is reachable again after " + Phrases.span(away),
                    About.node(id),
                    away));
        }
    }

    private void lead(ClusterReply.Group group, Seen.@Nullable Lead former, ClusterReply cluster) {
        boolean hadMajority = former == null || former.majority();
        // After a lost disk, the group is back only once it is known whether its streams still exist.
        boolean isUnchecked = cluster.recreations(group.id()).stream().anyMatch(one -> one.atMillis() == 0);
        boolean majority = hasMajority(group, hadMajority) && (hadMajority || !isUnchecked);
        if (group.leader() == 0) {
            long since = former == null || former.lostSince() == 0 ? atMillis : former.lostSince();
            int last = former == null ? 0 : former.leader();
            leads.put(group.id(), new Seen.Lead(last, group.term(), since, majority));
            return;
        }
        leads.put(group.id(), new Seen.Lead(group.leader(), group.term(), 0, majority));
        if (former != null && isAnew(group, former) && names.isUsed(group.id())) {
            events.add(leader(group, former));
        }
    }

    /// True until most of its replicas have been down or out of sync for a few seconds.
    ///
    /// @param former whether it had one, as far as was told
    private boolean hasMajority(ClusterReply.Group group, boolean former) {
        boolean looksLost = !group.hasQuorum();
        return doubts.lostSince("group " + group.id(), looksLost, former ? 0 : atMillis, atMillis) == 0;
    }

    private static boolean isAnew(ClusterReply.Group group, Seen.Lead former) {
        return former.leader() != 0
                && (former.leader() != group.leader() || former.lostSince() != 0 || former.term() < group.term());
    }

    private NewEvent leader(ClusterReply.Group group, Seen.Lead former) {
        Long pause = pause(group, former);
        boolean isMeta = PartitionNames.isMeta(group.id());
        String partitions = names.of(List.of(group.id()));
        String change = former.leader() == group.leader()
                ? "Node " + group.leader() + " was re-elected "
                        + (isMeta ? "metadata leader" : "leader of " + partitions)
                : (isMeta ? "Metadata leader" : "Leader of " + partitions) + " moved from node " + former.leader()
                        + " to node " + group.leader();
        return new NewEvent(
                atMillis,
                EventKind.LEADER,
                change + (pause == null ? "." : " (" + Phrases.span(pause) + " without a leader)."),
                new About(group.leader(), null, null, group.id(), null),
                pause);
    }

    /// As the nodes saw it; our own looks are a second apart.
    private @Nullable Long pause(ClusterReply.Group group, Seen.Lead former) {
        if (group.pauseMillis() != null && group.pauseMillis() > 0) {
            return group.pauseMillis();
        }
        return former.lostSince() == 0 ? null : (Long) (atMillis - former.lostSince());
    }

    /// One event for all partitions: it is one cause.
    private void majorities(ClusterReply cluster, Map<String, Seen.Lead> former, Seen.Reported reported) {
        List<ClusterReply.Group> lost = new ArrayList<>();
        List<String> back = new ArrayList<>();
        List<String> emptied = new ArrayList<>();
        for (ClusterReply.Group group : cluster.groupList()) {
            Seen.Lead before = former.get(group.id());
            boolean majority = Objects.requireNonNull(leads.get(group.id())).majority();
            if (before == null || before.majority() == majority || !names.isUsed(group.id())) {
                continue;
            }
            if (majority) {
                (isEmptied(cluster, group.id(), reported) ? emptied : back).add(group.id());
            } else {
                lost.add(group);
            }
        }
        QuorumTexts texts = new QuorumTexts(names);
        if (!lost.isEmpty()) {
            events.add(new NewEvent(atMillis, EventKind.QUORUM_LOST, texts.lost(lost), About.CLUSTER));
        }
        if (!back.isEmpty()) {
            events.add(new NewEvent(atMillis, EventKind.QUORUM_BACK, texts.restored(back), About.CLUSTER));
        }
        if (!emptied.isEmpty()) {
            events.add(new NewEvent(atMillis, EventKind.QUORUM_BACK, texts.emptied(emptied), About.CLUSTER));
        }
    }

    /// Whether the group has lost streams since the last reading.
    private static boolean isEmptied(ClusterReply cluster, String group, Seen.Reported reported) {
        return cluster.recreations(group).stream().anyMatch(reported::isNewLoss);
    }

    List<NewEvent> events() {
        return events;
    }

    Map<Integer, Long> awaySince() {
        return awaySince;
    }

    Map<String, Seen.Lead> leads() {
        return leads;
    }
}
