package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.replication.GroupId;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderBalancerTest {
    private static final List<GroupId> GROUPS = List.of(new GroupId("r3-1"), new GroupId("r3-2"), new GroupId("r3-3"));

    private final List<StreamRef> streams = new ArrayList<>();
    private final List<GroupId> transferred = new ArrayList<>();
    private final Map<GroupId, Integer> leaders = new HashMap<>();
    private long nanos;
    private final LeaderBalancer balancer = new LeaderBalancer(
            fake(GroupHost.class, (_, method, arguments) -> switch (method.getName()) {
                case "groups" -> GROUPS;
                case "members" -> List.of(1, 2, 3);
                case "leader" -> leaders.getOrDefault((GroupId) arguments[0], 1);
                default -> throw new UnsupportedOperationException(method.getName());
            }),
            fake(Directory.class, (_, _, _) -> streams),
            _ -> true,
            (group, _) -> transferred.add(group),
            () -> nanos);

    @Test
    void onlyGroupsWithStreamsAreSpread() {
        balancer.look();
        nanos += TimeUnit.MINUTES.toNanos(2);
        addStream(GROUPS.get(2));
        balancer.look();

        assertThat(transferred).isEmpty();

        addStream(GROUPS.get(1));
        balancer.look();

        assertThat(transferred).containsExactly(GROUPS.get(1));
    }

    @Test
    void aNodeThatHasJustLostALeadershipGetsNoneForAMinute() {
        GROUPS.forEach(this::addStream);
        leaders.putAll(Map.of(GROUPS.get(1), 2, GROUPS.get(2), 3));
        balancer.look();
        nanos += TimeUnit.MINUTES.toNanos(2);
        leaders.put(GROUPS.get(0), 0);
        balancer.look();
        leaders.put(GROUPS.get(0), 3);
        balancer.look();

        assertThat(transferred).isEmpty();

        nanos += TimeUnit.MINUTES.toNanos(1);
        balancer.look();

        assertThat(transferred).hasSize(1);
    }

    private void addStream(GroupId group) {
        streams.add(new StreamRef(streams.size(), "on-" + group, List.of(), group, 3, "", 0));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
