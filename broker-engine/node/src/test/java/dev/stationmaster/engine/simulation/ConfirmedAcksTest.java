package dev.stationmaster.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmedAcksTest {
    @ParameterizedTest
    @CsvSource({
        "7, 99, true, false",
        "7, 101, true, true",
        "7, 99, false, true",
        "7, 101, false, true",
        "8, 101, false, false"
    })
    void onlyADeposedLeaderMayRepeatAJobAndOnlyForAnEarlierPull(
            long sequence, long pullSentNanos, boolean senderIsDeposed, boolean forbidden) {
        ConfirmedAcks acks = new ConfirmedAcks();
        acks.add(7, 100);
        acks.add(7, 200);

        assertThat(acks.forbidDelivery(sequence, pullSentNanos, senderIsDeposed))
                .isEqualTo(forbidden);
    }
}
