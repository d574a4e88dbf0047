package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderFinding.Kind;
import dev.stationmaster.testing.TestRun;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each seeded defect is found as what it is, and a clean record has none.
class OrderJudgeTest {
    private static final int PARTITIONS = 3;
    private static final int KEYS = 500;

    /// A group of three members that do everything right, but for one defect.
    private static final class Group {
        final OrderJudge judge = new OrderJudge((partition, first, last) -> partition == 1);
        final Random random;
        final long[] next = new long[PARTITIONS + 1];
        final List<Deque<Long>> out = new ArrayList<>();
        final String[] keyHolder = new String[KEYS];
        long now = 1_000;

        Group(long seed) {
            random = new Random(seed);
            for (int i = 0; i <= PARTITIONS; i++) {
                out.add(new ArrayDeque<>());
                next[i] = 1;
            }
        }

        /// One member reads a partition, as the SDKs' groups do while nobody joins.
        static String member(int partition) {
            return "m" + partition;
        }

        static String key(int partition, long sequence) {
            return "k" + partition + "-" + sequence % KEYS;
        }

        void deliver(int partition) {
            long sequence = next[partition]++;
            judge.delivered(partition, sequence, 1, member(partition), key(partition, sequence), now++);
            out.get(partition).addLast(sequence);
        }

        void settle(int partition) {
            Long sequence = out.get(partition).pollFirst();
            if (sequence != null) {
                judge.settled(partition, sequence, member(partition), now++);
            }
        }

        void run(int deliveries) {
            for (int i = 0; i < deliveries; ) {
                int partition = 1 + random.nextInt(PARTITIONS);
                if (out.get(partition).size() < 10 && random.nextInt(3) > 0) {
                    deliver(partition);
                    i++;
                } else {
                    settle(partition);
                }
            }
        }

        void plant(Kind defect) {
            switch (defect) {
                case LATE_REDELIVERY -> {
                    deliver(2);
                    long late = out.get(2).pollLast();
                    deliver(2);
                    judge.givenBack(2, late);
                    judge.delivered(2, late, 2, member(2), key(2, late), now++);
                    out.get(2).addLast(late);
                }
                case SETTLED_OUT_OF_ORDER -> {
                    while (!out.get(2).isEmpty()) {
                        settle(2);
                    }
                    deliver(2);
                    deliver(2);
                    long first = out.get(2).pollFirst();
                    settle(2);
                    judge.settled(2, first, member(2), now++);
                }
                case KEY_IN_TWO_PARTITIONS -> {
                    while (!out.get(2).isEmpty()) {
                        settle(2);
                    }
                    long sequence = next[2]++;
                    judge.delivered(2, sequence, 1, member(2), "stray", now++);
                    judge.settled(2, sequence, member(2), now++);
                    sequence = next[3]++;
                    judge.delivered(3, sequence, 1, member(3), "stray", now++);
                    out.get(3).addLast(sequence);
                }
                case KEY_HELD_TWICE -> {
                    for (String member : List.of("one", "two")) {
                        long sequence = next[2]++;
                        judge.delivered(2, sequence, 1, member, "shared", now++);
                        out.get(2).addLast(sequence);
                    }
                }
                case GAP_EXPLAINED -> {
                    next[1] += 3;
                    deliver(1);
                }
                case GAP_UNEXPLAINED -> {
                    next[2] += 3;
                    deliver(2);
                }
            }
        }
    }

    @Test
    void aCleanRecordHasNoFinding() {
        Group group = new Group(TestRun.seed());
        group.run(100_000);
        assertThat(group.judge.findings()).isEmpty();
        assertThat(group.judge.deliveries()).isEqualTo(100_000);
        assertThat(group.judge.members()).hasSize(PARTITIONS);
    }

    @ParameterizedTest
    @EnumSource
    void eachDefectIsFoundAsWhatItIs(Kind defect) {
        for (long seed :
                new Random(TestRun.seed()).longs(TestRun.repetitions(20, 2_000)).toArray()) {
            Group group = new Group(seed);
            group.run(500);
            group.plant(defect);
            group.run(500);
            assertThat(group.judge.counts()).as("seed " + seed).containsOnlyKeys(defect);
            assertThat(group.judge.findings()).as("seed " + seed).hasSize(1);
        }
    }

    @Test
    void theExampleNamesBothMessages() {
        OrderJudge judge = new OrderJudge((partition, first, last) -> false);
        for (long sequence = 12_377; sequence <= 12_379; sequence++) {
            judge.delivered(2, sequence, 1, "b-2", null, 5);
        }
        judge.delivered(2, 12_377, 2, "b-1", null, 9);
        assertThat(judge.findings())
                .containsExactly(new OrderFinding(Kind.LATE_REDELIVERY, 2, 12_377, 12_379, 9, "b-1", "b-2", null));
    }

    @Test
    void afterAHoleInTheRecordNothingIsCompared() {
        OrderJudge judge = new OrderJudge((partition, first, last) -> false);
        judge.delivered(1, 5, 1, "a", null, 1);
        judge.interrupted(1);
        judge.delivered(1, 90, 1, "a", null, 2);
        judge.settled(1, 5, "a", 3);
        assertThat(judge.findings()).isEmpty();
    }

    @Test
    void aRecordThatBeginsWithARedeliveryHasNoGapBehindIt() {
        OrderJudge judge = new OrderJudge((partition, first, last) -> false);
        judge.delivered(1, 5, 2, "a", null, 1);
        judge.delivered(1, 90, 1, "a", null, 2);
        judge.delivered(1, 92, 1, "a", null, 3);
        assertThat(judge.findings()).extracting(OrderFinding::sequence).containsExactly(91L);
    }

    @Test
    void theGuaranteeRestsOnWhatWasSeen() {
        assertThat(Guarantee.of(0, 0, 1, Set.of())).isEqualTo(Guarantee.UNKNOWN);
        assertThat(Guarantee.of(8_412, 1, 1, Set.of())).isEqualTo(Guarantee.STRICT);
        assertThat(Guarantee.of(8_412, 1, 1, Set.of(Kind.LATE_REDELIVERY))).isEqualTo(Guarantee.BROKEN);
        assertThat(Guarantee.of(8_412, 1, 1, Set.of(Kind.GAP_EXPLAINED))).isEqualTo(Guarantee.STRICT);
        assertThat(Guarantee.of(8_412, 3, 1, Set.of(Kind.LATE_REDELIVERY))).isEqualTo(Guarantee.FIRST_DELIVERY);
        assertThat(Guarantee.of(8_412, 1, -1, Set.of())).isEqualTo(Guarantee.FIRST_DELIVERY);
        assertThat(Guarantee.of(8_412, 3, -1, Set.of(Kind.GAP_UNEXPLAINED))).isEqualTo(Guarantee.BROKEN);
    }
}
