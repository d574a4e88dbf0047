package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig.Member;
import dev.stationmaster.engine.replication.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyTest {
    /// Nodes adopt a phase at different times, so two successive phases must work together.
    @ParameterizedTest
    @CsvSource({"1,3", "1,5", "3,5", "5,3", "5,1", "3,1"})
    void eachPhaseIsSafeBesideTheOneBefore(int from, int to) {
        List<Topology> phases = phases(from, to);
        assertThat(phases.getLast())
                .isEqualTo(new Topology(phases.size() - 1, members(to), to, to, ScalePhase.STABLE, false));
        for (int i = 1; i < phases.size(); i++) {
            GroupLayout before = phases.get(i - 1).layout();
            GroupLayout after = phases.get(i).layout();
            assertThat(after.groups()).startsWith(GroupId.META).containsAll(before.acceptingStreams());
            assertThat(before.groups()).containsAll(after.acceptingStreams());
            for (GroupId group : after.groups()) {
                String step = group + " in " + phases.get(i).phase();
                if (before.groups().contains(group)) {
                    assertThat(before.replicas(group).holders()).as(step).containsAll(after.members(group));
                    assertThat(after.replicas(group).holders()).as(step).containsAll(before.members(group));
                } else {
                    assertThat(after.members(group)).as(step).hasSize(1);
                }
                assertThat(after.members(GroupId.META)).as(step).containsAll(after.members(group));
            }
        }
    }

    @Test
    void aGroupOfThreeGainsItsNewMembersBeforeItLosesTheOldOnes() {
        assertThat(phases(3, 5).stream()
                        .map(topology -> topology.layout().members(new GroupId("r3-3")))
                        .distinct())
                .containsExactly(List.of(1, 2, 3), List.of(1, 2, 3, 4, 5), List.of(3, 4, 5));
    }

    @ParameterizedTest
    @CsvSource({"1,3", "5,3"})
    void aNodeIsAdvertisedOnlyWhileItServesClients(int from, int to) {
        List<Topology> phases = phases(from, to);
        for (Topology topology : phases) {
            assertThat(topology.nodes().stream().filter(topology::advertises))
                    .contains(1)
                    .allMatch(topology::servesClients);
        }
    }

    @Test
    void onlyTheFirstPhaseIsCancelable() {
        List<Topology> phases = phases(5, 3);
        assertThat(phases).filteredOn(Topology::cancelable).containsExactly(phases.get(1));
        assertThat(phases.get(1).canceled()).isEqualTo(new Topology(2, members(5), 5, 5, ScalePhase.STABLE, false));
    }

    /// From one stable topology to the next.
    private static List<Topology> phases(int from, int to) {
        Topology first = Topology.founding(members(from));
        List<Topology> phases =
                new ArrayList<>(List.of(first, from < to ? first.growTo(members(to)) : first.shrinkTo(to, true)));
        while (phases.getLast().phase() != ScalePhase.STABLE) {
            phases.add(phases.getLast().next());
        }
        return phases;
    }

    private static List<Member> members(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(node -> new Member(node, "a" + node, "127.0.0.1", 1, 2, 3))
                .toList();
    }
}
