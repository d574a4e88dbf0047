package dev.stationmaster.engine.group;

import java.util.List;
import java.util.stream.Stream;

/// The nodes of one Raft group. All lists are ascending.
///
/// @param members the voters that the group's leader works towards
/// @param joining nodes whose replica started empty in this change; members or not
/// @param leaving nodes that keep their replica open until the leader has removed them; not members
public record GroupReplicas(List<Integer> members, List<Integer> joining, List<Integer> leaving) {
    static GroupReplicas of(List<Integer> members) {
        return new GroupReplicas(members, List.of(), List.of());
    }

    static GroupReplicas opening(List<Integer> former, List<Integer> future) {
        return new GroupReplicas(former, without(future, former), List.of());
    }

    static GroupReplicas adding(List<Integer> former, List<Integer> future) {
        return new GroupReplicas(union(former, future), without(future, former), List.of());
    }

    static GroupReplicas removing(List<Integer> former, List<Integer> future) {
        return new GroupReplicas(future, List.of(), without(former, future));
    }

    /// The nodes that have a replica open.
    public List<Integer> holders() {
        return union(members, union(joining, leaving));
    }

    private static List<Integer> union(List<Integer> one, List<Integer> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().sorted().toList();
    }

    private static List<Integer> without(List<Integer> nodes, List<Integer> excluded) {
        return nodes.stream().filter(node -> !excluded.contains(node)).toList();
    }
}
