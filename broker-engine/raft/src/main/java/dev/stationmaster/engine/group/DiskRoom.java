package dev.stationmaster.engine.group;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Which nodes have too little room on their disks, as they tell each other, and so which groups take messages
/// (architecture.md#storage). Thread-safe.
final class DiskRoom {
    private final Set<Integer> full = ConcurrentHashMap.newKeySet();

    /// Nodes that this one cannot send to.
    private final Set<Integer> away = ConcurrentHashMap.newKeySet();

    /// Full nodes that admit nothing from their reserve any more.
    private final Set<Integer> withoutReserve = ConcurrentHashMap.newKeySet();

    void setReserve(int node, boolean hasReserve) {
        if (hasReserve) {
            withoutReserve.remove(node);
        } else {
            withoutReserve.add(node);
        }
    }

    /// Whether the leader has its reserve, and every other member too or else a reachable majority.
    boolean hasReserve(List<Integer> members, int leader) {
        if (members.stream().noneMatch(withoutReserve::contains)) {
            return true;
        }
        long able = members.stream()
                .filter(node -> !withoutReserve.contains(node) && !away.contains(node))
                .count();
        return !withoutReserve.contains(leader) && able > members.size() / 2;
    }

    void set(int node, boolean isFull) {
        if (isFull) {
            full.add(node);
        } else {
            full.remove(node);
        }
    }

    void setAway(int node, boolean isAway) {
        if (isAway) {
            away.add(node);
        } else {
            away.remove(node);
        }
    }

    /// Whether no disk is full, as nearly always: asked for each message.
    boolean isEverywhere() {
        return full.isEmpty();
    }

    boolean isFull(int node) {
        return full.contains(node);
    }

    /// Whether a group may store messages: its leader has room, and so has a majority without the full ones. Nodes that
    /// are away count only then: a group with room everywhere is for Raft to judge.
    ///
    /// @param leader 0 while it is not known
    boolean isThere(List<Integer> members, int leader) {
        if (members.stream().noneMatch(full::contains)) {
            return true;
        }
        return !full.contains(leader) && members.stream().filter(this::hasRoom).count() > members.size() / 2;
    }

    /// The member that should lead instead of a full one, 0 when none can go on.
    int heir(List<Integer> members) {
        List<Integer> able = members.stream().filter(this::hasRoom).toList();
        return able.size() > members.size() / 2 ? able.getFirst() : 0;
    }

    private boolean hasRoom(int node) {
        return !full.contains(node) && !away.contains(node);
    }
}
