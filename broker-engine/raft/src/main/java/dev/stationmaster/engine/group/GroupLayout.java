package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Which Raft groups a cluster has and who is in them (architecture.md#raft-groups). A stable cluster has one meta
/// group on all nodes, one group of one for each node, with three nodes or more one group of three for each node and
/// its two successors, and with five nodes one of all. [Topology#layout] gives the states in between. Immutable.
public final class GroupLayout {
    private final Map<GroupId, GroupReplicas> replicas;
    private final List<GroupId> acceptingStreams;

    /// @param nodes numbers of the nodes of a stable cluster
    public GroupLayout(Collection<Integer> nodes) {
        this.replicas = stable(List.copyOf(new TreeSet<>(nodes)));
        this.acceptingStreams = List.copyOf(replicas.keySet());
    }

    GroupLayout(Map<GroupId, GroupReplicas> replicas, List<GroupId> acceptingStreams) {
        this.replicas = replicas;
        this.acceptingStreams = acceptingStreams;
    }

    private static Map<GroupId, GroupReplicas> stable(List<Integer> ring) {
        Map<GroupId, GroupReplicas> groups = new LinkedHashMap<>();
        groups.put(GroupId.META, GroupReplicas.of(ring));
        for (int node : ring) {
            groups.put(new GroupId("r1-" + node), GroupReplicas.of(List.of(node)));
        }
        if (ring.size() >= 3) {
            for (int first = 0; first < ring.size(); first++) {
                TreeSet<Integer> three = new TreeSet<>();
                for (int i = 0; i < 3; i++) {
                    three.add(ring.get((first + i) % ring.size()));
                }
                groups.put(new GroupId("r3-" + ring.get(first)), GroupReplicas.of(List.copyOf(three)));
            }
        }
        if (ring.size() >= 5) {
            groups.put(new GroupId("r5"), GroupReplicas.of(ring));
        }
        return groups;
    }

    /// All groups, the meta group first.
    public List<GroupId> groups() {
        return List.copyOf(replicas.keySet());
    }

    /// The groups of the stable cluster on which streams are placed now, the meta group first.
    public List<GroupId> acceptingStreams() {
        return acceptingStreams;
    }

    /// Ascending.
    ///
    /// @throws IllegalArgumentException when the cluster has no such group
    public List<Integer> members(GroupId group) {
        return replicas(group).members();
    }

    /// @throws IllegalArgumentException when the cluster has no such group
    public GroupReplicas replicas(GroupId group) {
        GroupReplicas found = replicas.get(group);
        if (found == null) {
            throw new IllegalArgumentException("group " + group + " is not one of " + replicas.keySet());
        }
        return found;
    }

    /// Groups that hold a replica on the node, in the order to open them: the meta group first, which refuses data of
    /// a higher feature level before any other is touched, then from small to large.
    public List<GroupId> groupsOf(int node) {
        return replicas.keySet().stream()
                .filter(group -> replicas(group).holders().contains(node))
                .sorted(Comparator.comparingInt(group -> group.equals(GroupId.META)
                        ? 0
                        : replicas(group).holders().size()))
                .toList();
    }
}
