package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.partition.StreamLoad;
import dev.stationmaster.engine.replication.GroupId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MovePlanTest {
    private static final long MB = 1 << 20;
    private static final List<GroupId> GROUPS = List.of(new GroupId("r1-1"), new GroupId("r1-2"), new GroupId("r1-3"));

    private final List<StreamRef> streams = new ArrayList<>();
    private final Map<GroupId, Map<Long, StreamLoad>> loads = new HashMap<>();

    private StreamRef add(int group, String station, long bytes, long bytesPerSecond) {
        long id = streams.size() + 1L;
        streams.add(new StreamRef(id, "s" + id, List.of(), GROUPS.get(group), 1, station, 0));
        loads.computeIfAbsent(GROUPS.get(group), _ -> new HashMap<>())
                .put(id, new StreamLoad(id, bytes, bytesPerSecond));
        return streams.getLast();
    }

    private MovePlan plan() {
        return new MovePlan(streams, StreamRef::group, loads);
    }

    @Test
    void balancingCountsBytesAndRateInsteadOfStreams() {
        add(0, "", 600 * MB, 0);
        add(0, "", 0, MB);
        add(1, "", 500 * MB, 0);
        IntStream.range(0, 5).forEach(_ -> add(2, "", MB, 0));
        MovePlan plan = plan();

        plan.balance(GROUPS);

        assertThat(plan.targets().entrySet())
                .filteredOn(move -> move.getKey().group().equals(GROUPS.getFirst()))
                .extracting(Map.Entry::getValue)
                .containsExactly(GROUPS.getLast());
    }

    @Test
    void aGroupOfUnknownLoadGetsNoStreamsByBalancing() {
        IntStream.range(0, 6).forEach(_ -> add(0, "", 100 * MB, 0));
        add(1, "", 0, 0);
        loads.remove(GROUPS.get(1));
        MovePlan plan = plan();

        plan.balance(GROUPS);

        assertThat(plan.targets().values()).hasSize(3).containsOnly(GROUPS.getLast());
    }

    @Test
    void partitionsOfAStationGoToDifferentGroupsTheLightestFirst() {
        add(1, "", 900 * MB, 0);
        List<StreamRef> partitions = List.of(add(0, "a", MB, 0), add(0, "a", MB, 0));
        MovePlan plan = plan();

        partitions.forEach(partition -> plan.moveToOneOf(partition, GROUPS.subList(1, 3)));

        assertThat(plan.targets().values()).containsExactly(GROUPS.get(2), GROUPS.get(1));
    }

    @Test
    void newStreamsMayGoToTheLightestGroupsAndOneForEachPartition() {
        Map<String, Long> weights = Map.of("a", 900 * MB, "b", 5 * MB, "c", 0L, "d", 400 * MB);
        List<String> groups = List.of("a", "b", "c", "d");

        assertThat(GroupLoads.lightest(groups, 1, weights::get)).containsExactly("b", "c");
        assertThat(GroupLoads.lightest(groups, 3, weights::get)).containsExactly("b", "c", "d");
    }
}
