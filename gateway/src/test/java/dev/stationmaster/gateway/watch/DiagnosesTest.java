package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosesTest {
    private static final long NOW = 1_800_000_000_000L;

    private final List<GroupFigures.OnPartition> partitions = new ArrayList<>();
    private long undelivered;
    private long ackPending;
    private long redelivered;
    private long waiting = 1;
    private long maxAckPending = -1;
    private long lastActive = NOW;
    private long pausedMs;
    private long lastPull = NOW;
    private double slowestAck;
    private double in = 10;
    private double settled = 10;

    private DiagnosesTest partition() {
        partitions.add(new GroupFigures.OnPartition(
                partitions.size() + 1,
                new GroupStats.Consumer(
                        "g",
                        undelivered,
                        ackPending,
                        redelivered,
                        waiting,
                        0,
                        0,
                        0,
                        0,
                        null,
                        3,
                        maxAckPending,
                        30_000,
                        lastActive,
                        pausedMs,
                        1,
                        lastPull,
                        slowestAck,
                        null,
                        null,
                        null),
                in,
                settled,
                settled));
        return this;
    }

    private Diagnosis of(int members, double trend) {
        return Diagnoses.of(new GroupFigures("g", partitions), members, trend, NOW);
    }

    @Test
    void nobodyReads() {
        undelivered = 37_200;
        waiting = 0;
        lastPull = NOW - 6 * 3_600_000;
        lastActive = lastPull;
        Diagnosis diagnosis = partition().of(0, 2);
        assertThat(diagnosis)
                .isEqualTo(Diagnosis.of(Kind.NO_MEMBER).messages(37_200).time(lastPull));
    }

    /// Its members left a moment ago and held nothing back.
    @Test
    void aGroupThatWasJustLeftIsNotRead() {
        undelivered = 80;
        waiting = 0;
        lastPull = NOW - 6_000;
        lastActive = lastPull;
        assertThat(partition().of(0, 0).kind()).isEqualTo(Kind.NO_MEMBER);
        ackPending = 1;
        partitions.clear();
        assertThat(partition().of(0, 0).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void whoIsPushedToAsksForNothing() {
        undelivered = 5;
        waiting = 0;
        lastPull = 0;
        assertThat(partition().of(0, 0).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void aClientThatIsNoMemberByNameReadsToo() {
        undelivered = 5;
        assertThat(partition().of(0, 0).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void membersThatAskForNothing() {
        undelivered = 10;
        waiting = 0;
        lastPull = NOW - 60_000;
        lastActive = lastPull;
        assertThat(partition().of(2, 0))
                .isEqualTo(Diagnosis.of(Kind.NO_PULL).messages(10).time(lastPull));
    }

    @Test
    void aPauseIsToldFirst() {
        undelivered = 10;
        waiting = 0;
        lastPull = 0;
        pausedMs = 5_000;
        assertThat(partition().of(0, 0).kind()).isEqualTo(Kind.PAUSED);
    }

    @Test
    void allThatMayBeOutIsOut() {
        undelivered = 10;
        ackPending = 100;
        maxAckPending = 100;
        slowestAck = 900;
        assertThat(partition().of(1, 0))
                .isEqualTo(Diagnosis.of(Kind.ALL_IN_HAND).messages(100));
    }

    @Test
    void strictOrderIsNotFull() {
        undelivered = 10;
        ackPending = 1;
        maxAckPending = 1;
        assertThat(partition().of(1, 0).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void acknowledgementsTakeLong() {
        undelivered = 200;
        ackPending = 128;
        slowestAck = 900.4;
        assertThat(partition().of(1, 5))
                .isEqualTo(Diagnosis.of(Kind.SLOW_ACKS).messages(128).time(900));
    }

    @Test
    void onePartitionHasMostOfIt() {
        undelivered = 2;
        partition().partition();
        undelivered = 500;
        assertThat(partition().of(1, 3))
                .isEqualTo(Diagnosis.of(Kind.HOT_PARTITION).messages(500).at(3));
    }

    @Test
    void moreArrivesThanIsSettledAndTheOtherWayRound() {
        undelivered = 500;
        assertThat(partition().of(1, 3).kind()).isEqualTo(Kind.FALLING_BEHIND);
        partitions.clear();
        settled = 60;
        assertThat(partition().of(1, -50))
                .isEqualTo(Diagnosis.of(Kind.CATCHING_UP).messages(500).time(10_000));
    }

    @Test
    void nothingToRead() {
        in = 0;
        settled = 0;
        lastActive = NOW - 1_000_000;
        assertThat(partition().of(1, 0)).isEqualTo(Diagnosis.of(Kind.IDLE).time(lastActive));
    }
}
