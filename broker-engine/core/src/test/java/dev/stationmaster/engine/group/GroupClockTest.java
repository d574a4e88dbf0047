package dev.stationmaster.engine.group;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.delivery.FakeRouter;
import dev.stationmaster.engine.delivery.RecordingBudget;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.leader.GroupLeader;
import dev.stationmaster.engine.leader.StreamLocator;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.testing.TestRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What sleep and wrong clocks do to a stream that keeps messages for an hour, and their IDs for two minutes.
class GroupClockTest {
    private static final Duration NIGHT = ofHours(8);
    private static final Duration YEAR = ofDays(365);

    private final ClockedGroup group = new ClockedGroup();

    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "3,false", "3,true"})
    void theFirstMessageAfterASleepHasThePresentTimeAndSurvivesARestart(int nodes, boolean monotonicClockRuns) {
        create(nodes);
        publish("daily");
        group.suspend(NIGHT, monotonicClockRuns);
        Instant woke = group.now;

        assertThat(publish("daily")).isEqualTo(new Outcome.Stored(2));

        assertThat(timeOf(2)).isBetween(woke, woke.plusMillis(200));
        restart();
        assertThat(sequences()).containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({"3,30", "3,-30", "5,30"})
    void aClockThatTheMajorityContradictsIsIgnored(int nodes, int days) {
        create(nodes);
        publish("a");
        group.ownError = ofDays(days);
        group.peerErrors.replace(5, group.ownError);
        publish("b");
        group.start();
        publish("c");

        assertThat(sequences()).containsExactly(1L, 2L, 3L);
        assertThat(timeOf(3)).isEqualTo(group.now);
        assertThat(health().offsets().offsetMillis()).isEqualTo(ofDays(days).toMillis());
        assertThat(group.scope().wallClockNanos()).isEqualTo(GroupClock.nanos(group.now));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutAMajorityPublishingContinuesAndNothingExpiresEarly(boolean connected) {
        create(3);
        publish("a");
        group.connected = connected;
        group.ownError = YEAR;
        group.peerErrors.put(2, ofDays(30));
        restart();
        publish("b");

        assertThat(sequences()).containsExactly(1L, 2L);
        assertThat(health().problems().getFirst().text()).startsWith("no majority of the nodes confirms its clock");
        assertThat(health().offsets().offsetMillis()).isNull();
    }

    @Test
    void messagesStoredWithoutAMajorityKeepTheirAgeWhenItReturns() {
        create(3);
        publish("evening");
        group.connected = false;
        group.suspend(NIGHT, false);
        publish("morning");
        restart();
        group.connected = true;
        group.run(ofSeconds(2));

        assertThat(sequences()).containsExactly(2L);
        assertRecent(2);
        assertThat(publish("morning")).isEqualTo(new Outcome.Duplicate(2));
    }

    @Test
    void anAgreementOutlivesTheLossOfTheOtherNodes() {
        create(3);

        group.connected = false;
        pass(ofMinutes(10));

        assertThat(group.clock.agrees()).isTrue();
        assertThat(health().problems()).isEmpty();
    }

    @Test
    void aSmallStepBackIsAbsorbedWithoutReorderingTimestamps() {
        create(1);
        publish("a");
        Instant first = timeOf(1);
        group.ownError = ofSeconds(-20);
        group.run(ofSeconds(10));
        publish("b");
        pass(ofMinutes(40));
        publish("c");

        assertThat(timeOf(1)).isEqualTo(first);
        assertThat(timeOf(2)).isEqualTo(first.plusMillis(9900));
        assertThat(timeOf(3)).isEqualTo(group.now.minusSeconds(20));
    }

    @Test
    void timeReturnsFromTheFutureAndEverythingExpiresOnTimeAgain() {
        group.ownError = YEAR;
        create(1);
        publish("a");
        append("s.final", "Nats-TTL", "30m");
        long progress = group.scope().progressNanos();
        group.ownError = ZERO;
        group.refusesNextEntry = true;
        group.run(ofSeconds(1));
        restart();

        assertRecent(1);
        assertThat(group.scope().progressNanos()).isGreaterThan(progress);
        assertThat(publish("a")).isEqualTo(new Outcome.Duplicate(1));
        pass(ofMinutes(29));
        assertThat(publish("a")).isEqualTo(new Outcome.Stored(3));
        assertThat(group.stream().sequenceAt(GroupClock.nanos(group.now.minusSeconds(60))))
                .isEqualTo(3);
        assertThat(sequences()).containsExactly(1L, 2L, 3L);
        pass(ofMinutes(2));
        assertThat(sequences()).containsExactly(1L, 3L);
        pass(ofMinutes(30));
        assertThat(sequences()).containsExactly(3L);
    }

    @Test
    void onlyRepeatingSchedulesRestartAfterAReturnFromTheFuture() {
        group.ownError = YEAR;
        create(1);
        append("s.scheduled", "Nats-Schedule", "@every 10s");
        append("s.scheduled", "Nats-Schedule", "@at 2040-01-01T00:00:00Z");
        long due = GroupClock.nanos(group.now.plus(YEAR));
        group.commit(new PartitionCommand.FireSchedules(
                1, List.of(new PartitionCommand.Firing(1, MessageTimers.UNRESOLVED, due, 0))));
        assertThat(group.stream().timers().scheduleNanos(1)).isEqualTo(due);
        group.ownError = ZERO;
        restart();

        assertThat(group.stream().timers().scheduleNanos(1)).isEqualTo(MessageTimers.UNRESOLVED);
        assertThat(group.stream().timers().scheduleNanos(2)).isGreaterThan(due);
    }

    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "20000,false", "20000,true"})
    void aBootWithAPastDateLosesNeitherMessagesNorTimestamps(int days, boolean stoppedForTheCorrection) {
        create(1);
        publish("before");
        Instant before = timeOf(1);
        group.suspend(ofMinutes(40), false);
        group.ownError = ofDays(-days);
        group.start();
        publish("fresh");
        append("s.final", "Nats-TTL", "5m");
        restart();
        group.ownError = ZERO;
        if (stoppedForTheCorrection) {
            group.start();
        }
        group.run(ofSeconds(1));
        restart();

        assertThat(sequences()).containsExactly(1L, 2L, 3L);
        assertThat(timeOf(1)).isEqualTo(before);
        assertRecent(2);
        assertThat(publish("fresh")).isEqualTo(new Outcome.Duplicate(2));
        pass(ofMinutes(21));
        assertThat(sequences()).containsExactly(2L);
    }

    @Test
    void aFirstStartWithAnUnsetClockLosesNothing() {
        group.ownError = YEAR.multipliedBy(-29);
        create(1);
        publish("a");
        group.ownError = ZERO;
        restart();

        assertThat(sequences()).containsExactly(1L);
        assertRecent(1);
    }

    @Test
    void aSleepIsNoCorrectionOnceTimeHasCaughtUpWithARewind() {
        group.ownError = ofMinutes(5);
        create(1);
        group.ownError = ZERO;
        append("s.final", "Color", "red");
        pass(ofMinutes(6));
        group.suspend(NIGHT, false);
        group.run(ofSeconds(1));

        assertThat(sequences()).isEmpty();
    }

    @Test
    void anUpgradeKeepsMessagesThatAnEarlierReleaseMayHaveStampedTooOld() {
        group.ownError = NIGHT.negated();
        createAtLevel(5);
        publish("a");
        append("s.final", "Nats-TTL", "30m");
        Instant stamped = timeOf(1);
        group.ownError = ZERO;
        restart();
        assertThat(group.entries).allMatch(entry -> entry.header()[1] == 1);
        group.features.raiseTo(6);
        group.run(ofSeconds(1));
        restart();

        pass(ofMinutes(29));
        assertThat(sequences()).containsExactly(1L, 2L);
        assertThat(timeOf(1)).isEqualTo(stamped);
        pass(ofMinutes(32));
        assertThat(sequences()).isEmpty();
    }

    @Test
    void aDueScheduleDoesNotExpireMessagesWhileAnUpgradeWaitsForTheLastNode() {
        group.ownError = NIGHT.negated();
        createAtLevel(5);
        publish("a");
        append("s.scheduled", "Nats-Schedule", "@at " + group.now.minusSeconds(60));
        group.ownError = ZERO;
        group.leaderSide = (scope, partitions) -> new GroupLeader(
                scope,
                partitions,
                new FakeRouter(),
                null,
                RecordingBudget.ofHeap(true),
                1,
                "node-1",
                "",
                AccountUsage.unlimited(),
                ClusterFacts.NONE,
                StreamLocator.NONE);
        restart();
        group.run(ofSeconds(30));
        group.features.raiseTo(6);
        group.run(ofSeconds(2));

        assertThat(sequences()).as("the old message and the occurrence").containsExactly(1L, 3L);
    }

    @Test
    void timeIsSetBackOnlyWhenAllNodesUnderstandThat() {
        group.ownError = YEAR;
        createAtLevel(5);
        group.ownError = ZERO;
        publish("a");
        assertThat(timeOf(1)).isAfter(group.now.plus(ofDays(364)));
        assertThat(health().problems().getFirst().text()).contains("8760h0m0s ahead", "all nodes are upgraded");

        group.features.raiseTo(6);
        group.run(ofSeconds(1));

        assertRecent(1);
    }

    @Test
    void underAnyJumpsTimestampsStayOrderedAndARestartReproducesThem() {
        SplittableRandom random = new SplittableRandom(TestRun.seed());
        create(3);
        group.commit(new PartitionCommand.UpdateStream(1, new Settings().stream()));
        for (int round = 0; round < TestRun.repetitions(300, 3000); round++) {
            switch (random.nextInt(6)) {
                case 0, 1 -> {
                    group.ownError = ofMinutes(random.nextInt(-3, 4) * (random.nextBoolean() ? 1L : 1_000_000L))
                            .plusNanos(round);
                    group.peerErrors.replaceAll((_, _) -> group.ownError);
                }
                case 2 -> group.connected = random.nextInt(3) > 0;
                case 3 -> group.commit(new PartitionCommand.PurgeStream(1, "", 0, 20));
                case 4 -> group.checkpoint();
                default -> pass(ofSeconds(random.nextInt(200)));
            }
            assertThat(publish("id" + round)).isEqualTo(new Outcome.Stored(round + 1));
            List<Long> sequences = sequences();
            List<Instant> times = sequences.stream().map(this::timeOf).toList();
            if (random.nextInt(4) == 0) {
                group.start();
            }
            assertThat(sequences.stream().map(this::timeOf).toList())
                    .isEqualTo(times)
                    .isSorted();
            Instant sought = times.get(random.nextInt(times.size()));
            assertThat(group.stream().sequenceAt(GroupClock.nanos(sought)))
                    .isEqualTo(sequences.get(times.indexOf(sought)));
        }
    }

    private void create(int nodes) {
        for (int node = 2; node <= nodes; node++) {
            group.peerErrors.put(node, ZERO);
        }
        createAtLevel(FeatureLevel.SUPPORTED);
    }

    private void createAtLevel(int level) {
        group.features.raiseTo(level);
        group.start();
        Settings settings = new Settings();
        settings.maxAge = ofHours(1).toNanos();
        group.commit(new PartitionCommand.CreateStream(1, settings.stream()));
    }

    private ClockHealth health() {
        return ClockHealth.assess(group.clock, group.scope().groupTimeNanos(), group.features);
    }

    private void restart() {
        group.checkpoint();
        group.start();
        group.run(ofSeconds(3));
    }

    private void pass(Duration duration) {
        group.suspend(duration, true);
        group.run(ofSeconds(1));
    }

    private Outcome publish(String id) {
        return append("s.final", "Nats-Msg-Id", id);
    }

    private Outcome append(String subject, String header, String value) {
        return group.commit(new PartitionCommand.Append(
                1, subject, HeaderBlock.of(header, value), new byte[1], HeaderRules.TIMED_STATION));
    }

    private List<Long> sequences() {
        return LongStream.rangeClosed(1, group.stream().lastSequence())
                .filter(group.stream()::has)
                .boxed()
                .toList();
    }

    private Instant timeOf(long sequence) {
        return Instant.ofEpochSecond(0, group.stream().load(sequence).timeNanos());
    }

    private void assertRecent(long sequence) {
        assertThat(timeOf(sequence)).isBetween(group.now.minusSeconds(15), group.now);
    }
}
