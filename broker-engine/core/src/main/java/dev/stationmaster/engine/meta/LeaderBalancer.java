package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.meta.LeaderSpread.Led;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Spreads the leaderships of groups over the nodes while this node leads the meta group
/// (architecture.md#raft-groups): one at a time, and only to nodes that have been available and have lost no leadership
/// for a minute. Groups without streams have no load, and stay where they are. Confined to the thread of its duty.
public final class LeaderBalancer {
    private static final Logger log = LoggerFactory.getLogger(LeaderBalancer.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long BETWEEN_MOVES_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final GroupHost groups;
    private final Directory directory;
    private final IntPredicate able;
    private final BiConsumer<GroupId, Integer> handOver;
    private final Ticker ticker;
    private final Map<Integer, Long> upSince = new HashMap<>();
    private final Map<GroupId, Integer> lastLeaders = new HashMap<>();
    private long notBefore;

    LeaderBalancer(
            GroupHost groups,
            Directory directory,
            IntPredicate able,
            BiConsumer<GroupId, Integer> handOver,
            Ticker ticker) {
        this.groups = groups;
        this.directory = directory;
        this.able = able;
        this.handOver = handOver;
        this.ticker = ticker;
        this.notBefore = ticker.nanos();
    }

    /// @param able whether a node is there, has room on its disk and has no damaged or lagging replica
    /// @param handOver asks the group's leader to hand leadership to the node
    public static LeaderDuty duty(
            GroupHost groups,
            Directory directory,
            IntPredicate able,
            BiConsumer<GroupId, Integer> handOver,
            Ticker ticker) {
        return new LeaderDuty(
                "leader balancer",
                Duration.ZERO,
                PAUSE,
                () -> new LeaderBalancer(groups, directory, able, handOver, ticker)::look);
    }

    void look() {
        long now = ticker.nanos();
        List<Led> led = groups.groups().stream()
                .filter(group ->
                        !group.equals(GroupId.META) && groups.members(group).size() > 1)
                .map(group -> new Led(group, groups.leader(group), groups.members(group)))
                .toList();
        led.forEach(this::trackLeader);
        Set<Integer> ready = ready(led, now);
        if (now - notBefore < 0) {
            return;
        }
        Set<GroupId> used = directory.streams().stream().map(StreamRef::group).collect(Collectors.toSet());
        List<Led> loaded =
                led.stream().filter(one -> used.contains(one.group())).toList();
        LeaderSpread.next(loaded, ready).ifPresent(move -> {
            log.info(
                    "[group {}] Rebalancing: transferring leadership to node {} from node {}",
                    move.group(),
                    move.to(),
                    move.from());
            notBefore = now + BETWEEN_MOVES_NANOS;
            handOver.accept(move.group(), move.to());
        });
    }

    /// A frozen leader is replaced before its connections time out, and a transfer back to it would block the group.
    private void trackLeader(Led led) {
        if (led.leader() != 0) {
            Integer previous = lastLeaders.put(led.group(), led.leader());
            if (previous != null && previous != led.leader()) {
                upSince.remove(previous);
            }
        }
    }

    /// Nodes that have been there without a break for long enough.
    private Set<Integer> ready(List<Led> led, long now) {
        Set<Integer> ready = new HashSet<>();
        for (int node :
                led.stream().flatMap(one -> one.members().stream()).distinct().toList()) {
            if (!able.test(node)) {
                upSince.remove(node);
            } else if (now - upSince.computeIfAbsent(node, fresh -> now) >= SETTLED_NANOS) {
                ready.add(node);
            }
        }
        return ready;
    }
}
