package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each of the three partitions stores 10 messages a second, and acknowledges 10 while the group reads.
class ExpiryForecastTest {
    private static final String AGE = "message_age_sec";
    private static final long MINUTE = 60_000;

    private final SimulatedStation station = new SimulatedStation();
    private final SimulatedStation.Group group = station.group("archive");

    @Test
    void anOldestMessageThatStaysIsAtRiskWhileOthersAreAcknowledged() {
        station.retention(AGE, 40);
        for (int second = 1; second <= 25; second++) {
            group.backlog(15, second * 1000L);
            station.poll();
        }

        assertThat(station.status("archive").diagnosis().expiry()).isNotNull();
    }

    @Test
    void aStoppedGroupIsWarnedOnceHalfOfTheRetentionIsUsed() {
        station.retention(AGE, 3600);
        stop();

        group.backlog(4200, 29 * MINUTE);
        assertThat(diagnosis().expiry()).isNull();

        group.backlog(4200, 48 * MINUTE);
        Diagnosis diagnosis = diagnosis();
        assertThat(diagnosis.kind()).isEqualTo(Kind.NO_MEMBER);
        assertThat(diagnosis.expiry()).isEqualTo(new UnreadExpiry(4200, station.nowMillis() + 12 * MINUTE, AGE, 3600));
    }

    @Test
    void aLongRetentionWarnsADayAhead() {
        station.retention(AGE, 7 * 24 * 3600);
        stop();

        group.backlog(30, 5 * 24 * 60 * MINUTE);
        assertThat(diagnosis().expiry()).isNull();

        group.backlog(30, 6 * 24 * 60 * MINUTE + MINUTE);
        assertThat(diagnosis().expiry()).isNotNull();
    }

    @Test
    void aGroupThatReadsItsBacklogInTimeIsNotWarned() {
        station.retention(AGE, 3600);
        group.backlog(3 * 30_000, 50 * MINUTE);

        assertThat(diagnosis().expiry()).isNull();
    }

    @Test
    void readingAtHalfTheRateDoublesTheTimeLeft() {
        station.retention(AGE, 3600);
        group.backlog(3 * 60_000, 50 * MINUTE);

        assertThat(diagnosis().expiry().startMillis()).isEqualTo(station.nowMillis() + 20 * MINUTE);
    }

    @Test
    void aGroupThatCatchesUpTooSlowlyOnABurstIsWarned() {
        station.retention(AGE, 3600);
        station.newestAgeMillis = 50 * MINUTE;
        for (int second = 0; second < 30; second++) {
            group.backlog(3 * (20_000 - 10L * second), 50 * MINUTE);
            station.poll();
        }

        Diagnosis diagnosis = station.status("archive").diagnosis();

        assertThat(diagnosis.kind()).isEqualTo(Kind.EXPIRING_UNREAD);
        assertThat(diagnosis.expiry().startMillis()).isEqualTo(station.nowMillis() + 10 * MINUTE);
    }

    @Test
    void nothingIsForecastBeforeTheRatesAreKnown() {
        station.retention(AGE, 3600);
        group.backlog(3 * 30_000, 50 * MINUTE);

        station.poll();

        assertThat(station.status("archive").diagnosis().expiry()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"messages, 10000", "bytes, 1000000"})
    void aSizeLimitIsForecastForThePartitionsAtRisk(String type, long limit) {
        station.retention(type, limit);
        stop();
        group.backlog(300, MINUTE).undelivered[1] = 7000;

        assertThat(diagnosis().expiry())
                .isEqualTo(new UnreadExpiry(7000, station.nowMillis() + 5 * MINUTE, type, limit));
    }

    @Test
    void aNearlyFullBacklogIsAtRiskWhileNothingArrives() {
        station.retention("messages", 1000);
        stop();
        station.poll();
        station.storedPerPoll = 0;

        group.backlog(3 * 800, MINUTE);
        assertThat(diagnosis().expiry()).isNull();

        group.backlog(3 * 950, MINUTE);
        assertThat(diagnosis().expiry()).isEqualTo(new UnreadExpiry(2850, null, "messages", 1000));
    }

    @Test
    void raisingTheRetentionEndsTheWarning() {
        station.retention(AGE, 3600);
        stop();
        group.backlog(30, 59 * MINUTE);
        assertThat(diagnosis().expiry()).isNotNull();

        station.retention(AGE, UnreadExpiry.longerRetention(AGE, 3600));

        assertThat(diagnosis().expiry()).isNull();
    }

    private void stop() {
        group.isAcking = false;
        group.silenceMillis = 60 * MINUTE;
    }

    private Diagnosis diagnosis() {
        station.poll();
        station.poll();
        return station.status("archive").diagnosis();
    }
}
