package dev.stationmaster.desktop.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckTallyTest {
    private static final long MILLI = 1_000_000;
    private final CheckTally tally = new CheckTally();

    private void take(int number, int partition, long sequence, int deliveries, String key, long atMillis) {
        tally.delivered(number, partition, sequence, deliveries, "a", key, atMillis * MILLI);
        tally.settled(partition, sequence, "a", atMillis * MILLI);
    }

    @Test
    void whatCameOnceIsNothingToTellOf() {
        for (int number = 0; number < 4; number++) {
            take(number, 1 + number % 2, 1 + number / 2, 1, "key " + number % 2, number);
        }
        assertThat(tally.seen()).isEqualTo(4);
        assertThat(tally.lost(4).count()).isZero();
        assertThat(tally.storedTwice().count()).isZero();
        assertThat(tally.deliveredAgain().count()).isZero();
        assertThat(tally.outOfOrder().count()).isZero();
        assertThat(tally.keys()).isEmpty();
        assertThat(tally.longestPauseMillis()).isEqualTo(1);
    }

    @Test
    void lossesDoublesAndStrayKeysAreToldEachAsWhatItIs() {
        take(0, 1, 1, 1, "k", 10);
        take(0, 1, 1, 2, "k", 20); // delivered again
        take(1, 1, 2, 1, "k", 30);
        take(1, 1, 3, 1, "k", 700); // stored twice
        take(3, 2, 1, 1, "k", 710); // its key was in partition 1
        assertThat(tally.seen()).isEqualTo(3);
        assertThat(tally.lost(4)).isEqualTo(new CheckTally.Numbers(1, List.of(2)));
        assertThat(tally.deliveredAgain().examples()).containsExactly(0);
        assertThat(tally.storedTwice().examples()).containsExactly(1);
        assertThat(tally.keys())
                .extracting(OrderFinding::kind)
                .containsExactly(OrderFinding.Kind.KEY_IN_TWO_PARTITIONS);
        assertThat(tally.longestPauseMillis()).isEqualTo(670);
    }

    @Test
    void aMessageStoredBehindALaterOneIsOutOfOrder() {
        take(0, 1, 1, 1, "", 1);
        take(2, 1, 2, 1, "", 2);
        take(1, 1, 3, 1, "", 3);
        assertThat(tally.outOfOrder().examples()).containsExactly(1);
    }

    @Test
    void aLateFirstDeliveryIsOutOfOrderButALateRedeliveryIsNot() {
        take(2, 1, 3, 1, "", 1);
        take(0, 1, 1, 2, "", 2);
        take(1, 1, 2, 1, "", 3);
        assertThat(tally.outOfOrder().examples()).containsExactly(1);
    }
}
