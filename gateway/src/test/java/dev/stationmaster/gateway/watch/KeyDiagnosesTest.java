package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DeliveryStats;
import dev.stationmaster.engine.contract.KeyOrderStatus;
import dev.stationmaster.engine.contract.KeyOrderStatus.BlockedKey;
import dev.stationmaster.engine.contract.KeyOrderStatus.State;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyDiagnosesTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long YOUNG = 1_000;
    private static final long OLD = 120_000;

    private static Diagnosis diagnose(
            long lag,
            long ageMillis,
            double settledPerSecond,
            long blocked,
            boolean isFull,
            long backlog,
            State state) {
        KeyOrderStatus status =
                new KeyOrderStatus(5, blocked, isFull, 0, List.of(new BlockedKey("ana", backlog, 7, state, 1, NOW)));
        return diagnose(lag, ageMillis, settledPerSecond, new DeliveryStats(Map.of(), status, true, false));
    }

    private static Diagnosis diagnose(long lag, long ageMillis, double settledPerSecond, DeliveryStats delivery) {
        GroupFigures group = group(lag, ageMillis, settledPerSecond, delivery);
        return new Diagnoses(group, ConnectedMembers.of(List.of()), LagState.of(group, null, NOW), NOW).diagnose();
    }

    private static GroupFigures group(long lag, long ageMillis, double settledPerSecond, DeliveryStats delivery) {
        GroupStats.Consumer consumer = Json.mapper()
                .convertValue(
                        Map.of(
                                "name",
                                "g",
                                "undelivered",
                                lag,
                                "waiting",
                                1,
                                "oldestUnsettledTs",
                                NOW - ageMillis,
                                "delivery",
                                delivery),
                        GroupStats.Consumer.class);
        return new GroupFigures(
                "g", List.of(new GroupFigures.OnPartition(2, consumer, 0.0, settledPerSecond, settledPerSecond)));
    }

    @Test
    void aKeyWithMuchOfAnOldLagIsHot() {
        Diagnosis diagnosis = diagnose(1_000, OLD, 10, 900, false, 800, State.IN_FLIGHT);

        assertThat(diagnosis.kind()).isEqualTo(Diagnosis.Kind.BEHIND);
        assertThat(diagnosis.keyBlock()).isEqualTo(new KeyBlock(KeyBlock.HOT_KEY, 2, 7, 800));
        assertThat(diagnose(1_000, YOUNG, 10, 900, false, 800, State.IN_FLIGHT).kind())
                .isEqualTo(Diagnosis.Kind.KEEPS_UP);
    }

    @Test
    void aBacklogOfDeadLettersIsTheCauseBeforeAnyKey() {
        BlockedKey key = new BlockedKey("ana", 800, 7, State.DEAD_LETTER, 1, NOW);
        KeyOrderStatus status = new KeyOrderStatus(5, 900, false, 0, List.of(key));
        DeliveryStats paused = new DeliveryStats(Map.of(), status, true, false, false, true);

        Diagnosis diagnosis = diagnose(1_000, YOUNG, 0, paused);

        assertThat(diagnosis.kind()).isEqualTo(Diagnosis.Kind.BEHIND);
        assertThat(diagnosis.brokerCause()).isEqualTo(Diagnosis.DEAD_LETTER_BACKLOG);
        assertThat(diagnosis.keyBlock()).isNull();
        assertThat(diagnose(0, YOUNG, 0, paused).brokerCause()).isNull();
    }

    @Test
    void aGroupThatWaitsForDeadLettersHasNoTimeToCatchUp() {
        GroupFigures paused = group(2_000, YOUNG, 0, new DeliveryStats(Map.of(), null, false, false, false, true));
        LagTrend stillFalling = new LagTrend(-26, 0.1, 2_000, false);

        GroupStatus status = GroupStatus.of(paused, ConnectedMembers.of(List.of()), stillFalling, null, false, NOW);

        assertThat(status.catchUp()).isEqualTo(CatchUp.NOT_AT_THIS_RATE);
        assertThat(status.caughtUpInMillis()).isNull();
    }

    @Test
    void manyKeysWithEqualBacklogsAreNotTheCause() {
        assertThat(diagnose(1_000, OLD, 10, 900, false, 30, State.IN_FLIGHT).keyBlock())
                .isNull();
        assertThat(diagnose(500_000, OLD, 10, 99_000, true, 100, State.IN_FLIGHT)
                        .keyBlock())
                .isNull();
    }

    @Test
    void aDeadLetterWithABacklogAndAStalledLookAheadAreReportedAtOnce() {
        assertThat(diagnose(1, YOUNG, 10, 1, false, 1, State.DEAD_LETTER)
                        .keyBlock()
                        .cause())
                .isEqualTo(KeyBlock.DEAD_LETTER);
        assertThat(diagnose(0, YOUNG, 10, 0, false, 0, State.DEAD_LETTER).keyBlock())
                .isNull();
        assertThat(diagnose(1_000_000, YOUNG, 0, 99_999, true, 99_999, State.RETRYING)
                        .keyBlock())
                .isEqualTo(new KeyBlock(KeyBlock.LOOK_AHEAD_FULL, 2, 7, 99_999));
    }
}
