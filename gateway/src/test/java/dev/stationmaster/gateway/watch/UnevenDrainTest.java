package dev.stationmaster.gateway.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.CatchUp;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The time to catch up with uneven partitions, on recordings of real clients and on models of others.
class UnevenDrainTest {
    /// @param readings `millis:lag/lag/…`
    record Drain(String name, boolean isSdk, long endMillis, List<String> readings) {
        @Override
        public String toString() {
            return name;
        }
    }

    private record Reading(long remainingMillis, CatchUp range) {
        boolean isEstimated() {
            return range.state() == CatchUp.State.ESTIMATED;
        }

        boolean holdsTheTruth() {
            return isEstimated() && range.lowMillis() <= remainingMillis && remainingMillis <= range.highMillis();
        }

        boolean isNarrow() {
            return isEstimated() && range.highMillis() <= 2 * range.lowMillis();
        }
    }

    static Stream<Drain> recordings() throws IOException {
        try (InputStream in = UnevenDrainTest.class.getResourceAsStream("/drains.txt")) {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("\\R\\R"))
                    .skip(1)
                    .map(block -> List.of(block.strip().split("\\s+")))
                    .map(words -> new Drain(
                            words.get(0),
                            words.get(1).equals("sdk"),
                            Long.parseLong(words.get(2)),
                            words.subList(3, words.size())));
        }
    }

    /// A reading without an estimate counts as a miss.
    @ParameterizedTest
    @MethodSource("recordings")
    void theRangeHoldsTheTrueTime(Drain drain) {
        List<Reading> readings = replay(drain);

        assertThat(readings.stream().filter(Reading::holdsTheTruth).count())
                .isGreaterThanOrEqualTo(Math.round(0.8 * readings.size()));
        // Another client shows how it reads once a partition has finished.
        assertThat(readings.subList(drain.isSdk() ? 0 : readings.size() / 2, readings.size()))
                .filteredOn(Reading::isEstimated)
                .allMatch(Reading::isNarrow);
    }

    /// The handler needs 8 s for a batch, so each partition falls for 8 s and then waits for 16.
    @Test
    void longTurnsAreNotTakenForAHighRate() {
        long[] lags = {800, 720, 640};
        List<String> readings = new ArrayList<>();
        for (int second = 0; lags[0] > 0; second++) {
            readings.add(reading(second, lags));
            int turn = second / 8 % 3;
            lags[turn] = Math.max(0, lags[turn] - 10);
        }
        theRangeHoldsTheTrueTime(new Drain("long turns", true, 1000L * readings.size(), readings));
    }

    /// The last ten messages of a partition take 3 s, during which the others are not faster yet.
    @Test
    void aSlowWorkerForAllPartitionsIsRecognized() {
        long[] lags = {120, 600, 300};
        List<String> readings = new ArrayList<>();
        int turn = 0;
        for (int second = 0; lags[1] > 0; second++) {
            readings.add(reading(second, lags));
            for (int handled = 0; handled < 10 && lags[1] > 0; turn = (turn + 1) % lags.length) {
                if (lags[turn] > 0) {
                    lags[turn]--;
                    handled++;
                }
            }
        }

        theRangeHoldsTheTrueTime(new Drain("slow worker", false, 1000L * readings.size(), readings));
    }

    @Test
    void aPartitionThatGetsMoreThanItsTurnTakesIsNeverCaughtUp() {
        List<String> readings = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            readings.add(reading(second, 500 + 12 * second - 30 * (second / 3), 2000 - 30 * ((second + 1) / 3)));
        }
        assertThat(replay(new Drain("hot", true, Long.MAX_VALUE, readings)).subList(25, 60))
                .extracting(Reading::range)
                .containsOnly(CatchUp.NOT_AT_THIS_RATE);
    }

    @Test
    void theEstimateEndsWhenTheLagStopsFalling() {
        List<String> readings = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            int steps = Math.min(second, 30) / 3;
            readings.add(reading(second, 900 - 10 * steps, 500 - 10 * steps));
        }
        List<Reading> replayed = replay(new Drain("stops", true, Long.MAX_VALUE, readings));
        assertThat(replayed.subList(10, 30)).allMatch(Reading::isEstimated);
        assertThat(replayed.subList(45, 60)).noneMatch(Reading::isEstimated);
    }

    private static String reading(int second, long... lags) {
        return 1000 * second + ":"
                + String.join("/", Arrays.stream(lags).mapToObj(Long::toString).toList());
    }

    private static List<Reading> replay(Drain drain) {
        SimulatedStation station =
                new SimulatedStation(drain.readings().getFirst().split("/").length);
        SimulatedStation.Group group = station.group("billing");
        group.ageMillis = 90_000;
        if (drain.isSdk()) {
            group.member("b-1", 10);
        }
        List<Reading> readings = new ArrayList<>();
        long previousMillis = -2000;
        for (String reading : drain.readings()) {
            long[] numbers =
                    Stream.of(reading.split("[:/]")).mapToLong(Long::parseLong).toArray();
            System.arraycopy(numbers, 1, group.undelivered, 0, group.undelivered.length);
            station.poll(numbers[0] - previousMillis);
            previousMillis = numbers[0];
            if (numbers[0] >= 0) {
                readings.add(new Reading(
                        drain.endMillis() - numbers[0],
                        station.status("billing").catchUp()));
            }
        }
        return readings;
    }
}
