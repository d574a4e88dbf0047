package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.group.HashReport.Comparison;
import dev.stationmaster.engine.group.HashReport.Sample;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DivergenceTest {
    @Test
    void aReplicaThatOnlyLagsDoesNotDiffer() {
        HashReport leader = report(sample(1, 10, 5), sample(2, 30, 7));

        assertThat(report(sample(1, 10, 5), sample(1, 20, 6)).compare(leader)).isEqualTo(Comparison.EQUAL);
        assertThat(report(sample(1, 5, 4)).compare(leader)).isEqualTo(Comparison.UNKNOWN);
        assertThat(report().compare(leader)).isEqualTo(Comparison.UNKNOWN);
    }

    @Test
    void aReplicaWithDamagedRecordsNeitherDiffersInStateNorConfirmsIt() {
        HashReport own = report(sample(1, 10, 5));
        HashReport damaged = report(sample(1, 10, Sample.UNKNOWN));

        assertThat(own.compare(damaged)).isEqualTo(Comparison.EQUAL);
        assertThat(Divergence.fromMajority(own, Map.of(2, damaged, 3, report(sample(1, 10, 6))), 2))
                .isEmpty();
    }

    @Test
    void aReplicaThatIsAheadInAnEarlierTermTakesASnapshotOfALowerIndex() {
        HashReport majority = report(sample(2, 25, 6));

        Divergence found = Divergence.fromMajority(report(sample(1, 70, 5)), Map.of(2, majority, 3, majority), 2)
                .orElseThrow();

        assertThat(found.nodes()).containsExactly(2, 3);
        assertThat(found.minimumSnapshotIndex(70)).isEqualTo(25);
    }

    @Test
    void theTermOfAnEntryShowsADifferenceAfterTheMajorityHasMovedOn() {
        HashReport majority = report(sample(2, 900, 6)).with(new Position(2, 70));

        assertThat(Divergence.fromMajority(report(sample(1, 70, 5)), Map.of(2, majority, 3, majority), 2))
                .isPresent();
    }

    @Test
    void agreementBeforeTheDifferenceIsNoMajority() {
        Sample common = sample(1, 10, 5);
        HashReport own = report(common, sample(1, 20, 6), sample(1, 30, 7));

        assertThat(Divergence.fromMajority(
                        own, Map.of(2, report(common, sample(1, 20, 8)), 3, report(common, sample(1, 30, 9))), 2))
                .isEmpty();
    }

    @Test
    void twoOfFiveAreNoMajority() {
        HashReport others = report(sample(1, 10, 6));

        assertThat(Divergence.fromMajority(report(sample(1, 10, 5)), Map.of(2, others, 3, others), 3))
                .isEmpty();
    }

    @Test
    void aComparisonFromBeforeASnapshotIsIgnored() {
        ReplicaHealth health = new ReplicaHealth();
        health.onSnapshotInstalled();

        assertThat(health.updateDivergence(Divergence.withoutMajority(List.of(2)), 0))
                .isFalse();
        assertThat(health.status().divergence()).isEmpty();
    }

    @Test
    void keptCopiesAreLimitedAndNeverReplaced(@TempDir Path node) throws IOException {
        Path replica = node.resolve("replica");
        DivergedCopies copies = new DivergedCopies(GroupId.META, node, replica, new ReplicaHealth());
        Files.createDirectory(replica);
        for (int i = 0; i < 3; i++) {
            copies.keep();
            Files.createDirectory(replica);
        }

        assertThatThrownBy(copies::keep).hasMessageContaining("limit of 3 diverged copies of group meta");
        assertThat(replica).exists();
    }

    private static Sample sample(long term, long index, long stateHash) {
        return new Sample(new Position(term, index), 0, stateHash);
    }

    private static HashReport report(Sample... samples) {
        return new HashReport(List.of(samples), List.of());
    }
}
