package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import java.time.Instant;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class DiagnosesTest {
    private final SimulatedStation station = new SimulatedStation();
    private final SimulatedStation.Group group = station.group("billing");

    @Test
    void fourGroupsSideBySideEachGetTheirOwnDiagnosis() {
        SimulatedStation.Group slow = station.group("slow").member("slow-1", 20).member("slow-2", 900);
        SimulatedStation.Group hot = station.group("hot").member("hot-1", 300).member("hot-2", 320);
        SimulatedStation.Group stopped = station.group("stopped");
        SimulatedStation.Group healthy = station.group("healthy").member("healthy-1", 600);
        slow.unacknowledged = 5;
        healthy.unacknowledged = 2;
        Random random = new Random(1);
        for (int second = 1; second <= 600; second++) {
            slow.backlog(8L * second + random.nextInt(10), 400L * second);
            hot.backlog(random.nextInt(10), 500L * second).undelivered[1] = 12L * second;
            stopped.backlog(30L * second, 1000L * second).silenceMillis = 1000L * second;
            healthy.backlog(random.nextInt(40), random.nextInt(6000));
            station.poll();

            assertThat(station.status("healthy").diagnosis().kind().needsSomebody())
                    .as("warning for the healthy group at %d s", second)
                    .isFalse();
            if (second >= 15) {
                assertThat(station.status("healthy").catchUp()).isNotEqualTo(CatchUp.NOT_AT_THIS_RATE);
                assertThat(station.status("slow").diagnosis())
                        .isEqualTo(Diagnosis.of(Kind.SLOW_ACKS)
                                .messages(15)
                                .time(900)
                                .by("slow-2"));
                assertThat(station.status("hot").diagnosis())
                        .isEqualTo(Diagnosis.of(Kind.HOT_PARTITION)
                                .messages(12L * second)
                                .at(2));
                assertThat(station.status("stopped").diagnosis().kind()).isEqualTo(Kind.NO_MEMBER);
                assertThat(station.status("stopped").catchUp()).isEqualTo(CatchUp.NOT_AT_THIS_RATE);
            }
        }
    }

    @Test
    void slowAcksNameAConnectedMemberWithItsOwnAckTime() {
        group.member("fraud-1", 900).member("fraud-2", 500).connected.remove("fraud-1");

        assertThat(growing())
                .isEqualTo(Diagnosis.of(Kind.SLOW_ACKS).messages(0).time(500).by("fraud-2"));
    }

    @Test
    void aNatsClientIsNamedOnlyWhileItAcknowledges() {
        group.acks.add(new GroupStats.ReaderAcks("", "gone", 900, 20_000));
        group.acks.add(new GroupStats.ReaderAcks("", "worker", 400, 300));

        assertThat(growing())
                .isEqualTo(Diagnosis.of(Kind.SLOW_ACKS).messages(0).time(400).by("worker"));
    }

    @Test
    void aSlowMemberOnOnePartitionIsNotAHotPartition() {
        group.member("b-1", 10).member("b-2", 900);

        Diagnosis diagnosis = after(second -> group.backlog(0, 1000L * second).undelivered[0] = 50L * second);

        assertThat(diagnosis.member()).isEqualTo("b-2");
    }

    @Test
    void growingLagWithFastAcksIsFallingBehind() {
        group.member("b-1", 10);

        assertThat(growing().kind()).isEqualTo(Kind.FALLING_BEHIND);
        assertThat(station.status("billing").catchUp()).isEqualTo(CatchUp.NOT_AT_THIS_RATE);
    }

    @Test
    void steadyLagIsAWarningOnceItIsOld() {
        group.member("b-1", 10);

        assertThat(after(_ -> group.backlog(500, 20_000)).kind()).isEqualTo(Kind.KEEPS_UP);
        assertThat(station.status("billing").catchUp()).isEqualTo(CatchUp.NONE);
        assertThat(after(_ -> group.backlog(500, 90_000)))
                .isEqualTo(Diagnosis.of(Kind.BEHIND).messages(500).time(90_000));
    }

    @Test
    void aLongJobThatReportsProgressIsNoLag() {
        group.backlog(0, 120_000).silenceMillis = 120_000;
        group.unacknowledged = 1;
        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.NO_MEMBER);

        group.excused = new GroupStats.Excused(1, 0);
        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.KEEPS_UP);

        group.member("b-1", 10).backlog(2, 120_000);
        group.excused = new GroupStats.Excused(1, station.nowMillis() - 120_000);
        assertThat(after(_ -> {}).kind()).as("with two jobs behind it").isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void oldLagThatFallsIsCatchingUpEvenWithSlowAcks() {
        group.member("b-1", 900);

        assertThat(after(second -> group.backlog(1800 - 60L * second, 90_000)))
                .isEqualTo(Diagnosis.of(Kind.CATCHING_UP).messages(600).time(10_000));
    }

    @Test
    void oneFailingMessageIsRedelivering() {
        group.member("b-1", 10).backlog(0, 120_000);
        group.unacknowledged = 1;
        group.redelivered = 1;

        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.REDELIVERING);
        assertThat(after(_ -> group.backlog(60, 120_000)).kind())
                .as("with two seconds of traffic in flight")
                .isEqualTo(Kind.REDELIVERING);
    }

    @Test
    void aMemberIsNotBlamedForAnAgeThatItsAckTimeDoesNotExplain() {
        group.member("b-1", 400);

        assertThat(after(_ -> group.backlog(10, 70_000)).kind()).isEqualTo(Kind.BEHIND);
        assertThat(after(_ -> group.backlog(170, 70_000)).kind()).isEqualTo(Kind.SLOW_ACKS);
    }

    @Test
    void aGroupWithoutMembersIsReportedAfterFiveSecondsUnlessMessagesAreInFlight() {
        group.backlog(80, 6_000).silenceMillis = 6_000;
        assertThat(after(_ -> {}))
                .isEqualTo(Diagnosis.of(Kind.NO_MEMBER).messages(80).time(station.nowMillis() - 6_000));

        group.backlog(77, 6_000).unacknowledged = 1;
        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void aDelayQueueNeedsNoMember() {
        group.backlog(80, 600_000).silenceMillis = 600_000;
        group.isDelaying = true;

        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void aMemberIsNotBlamedForTheSilenceBeforeItConnected() {
        group.member("b-1", 10).backlog(2, 1000).silenceMillis = 40_000;
        group.connectedAt = Instant.ofEpochMilli(station.nowMillis() + 18_000);

        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.KEEPS_UP);
        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.NO_PULL);
    }

    @Test
    void aMemberThatDoesNotPullIsNamedOnlyIfItIsTheOnlyOne() {
        group.member("b-1", 10).backlog(10, 40_000).silenceMillis = 40_000;
        assertThat(after(_ -> {}))
                .isEqualTo(Diagnosis.of(Kind.NO_PULL)
                        .messages(10)
                        .time(station.nowMillis() - 40_000)
                        .by("b-1"));

        group.member("b-2", 10);
        assertThat(after(_ -> {}).member()).isNull();
    }

    @Test
    void aPauseComesFirst() {
        group.backlog(10, 90_000).silenceMillis = 90_000;
        group.pausedMillis = 5_000;

        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.PAUSED);
    }

    @Test
    void theLimitOfUnacknowledgedMessagesIsAWarningWhenItStopsDelivery() {
        group.member("b-1", 900).backlog(12, 1_000);
        group.unacknowledged = 100;
        group.maxAckPending = 100;
        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.KEEPS_UP);

        group.isAcking = false;
        assertThat(after(_ -> {})).isEqualTo(Diagnosis.of(Kind.ALL_IN_HAND).messages(300));

        group.unacknowledged = 1;
        group.maxAckPending = 1;
        assertThat(after(_ -> {}).kind()).as("strict order").isEqualTo(Kind.KEEPS_UP);
    }

    @Test
    void aGroupWithNothingToReadIsIdle() {
        group.member("b-1", 10).isAcking = false;

        assertThat(after(_ -> {})).isEqualTo(Diagnosis.of(Kind.IDLE).time(station.nowMillis()));
        assertThat(station.status("billing").catchUp()).isEqualTo(CatchUp.NONE);
    }

    @Test
    void aSilentPartitionIsNeitherHealthyNorADrain() {
        group.member("b-1", 10);
        after(_ -> group.backlog(900, 20_000));
        station.silent.add(2);
        for (int second = 0; second < 8; second++) {
            station.poll();
            assertThat(station.status("billing").trendPerSecond()).isZero();
        }

        assertThat(after(_ -> {}).kind()).isEqualTo(Kind.UNKNOWN);
        assertThat(station.status("billing").catchUp()).isEqualTo(CatchUp.UNKNOWN);
    }

    private Diagnosis growing() {
        return after(second -> group.backlog(50L * second, 1000L * second));
    }

    /// The diagnosis after 20 polls, each preceded by `change`.
    private Diagnosis after(IntConsumer change) {
        for (int second = 1; second <= 20; second++) {
            change.accept(second);
            station.poll();
        }
        return station.status("billing").diagnosis();
    }
}
