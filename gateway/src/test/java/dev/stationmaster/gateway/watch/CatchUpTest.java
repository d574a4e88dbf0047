package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The time to catch up on simulated drains. The seeds are fixed because the assertions are statistical.
class CatchUpTest {
    private static final long WARM_UP_MILLIS = 15_000;

    private record Reading(long atMillis, GroupStatus status) {}

    /// Arrivals are Poisson-like. The consumer's rate varies by `noise` each second, and it acknowledges in batches.
    /// Polls come at uneven intervals, and one in twenty misses a partition.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name, backlog, arriving/s, consumed/s, noise, batch, arriving/s and consumed/s in the minute before
        "consumer restarts,     3000,   10,   40, 0.3,   10,   10,    0",
        "member added,          2400,   20,   50, 0.2,   10,   20,   10",
        "no producer,           5000,    0,   50, 0.3,    1,    0,    0",
        "large batches,        12000,   50,  150, 0.2,  200,   50,    0",
        "fast,               1000000, 5000, 13000, 0.2, 500, 5000, 5000",
        "slow,                   200,  0.2,    2, 0.3,    1,  0.2,    0",
    })
    void theEstimateIsPresentAndWithinAQuarterOfTheTrueTime(
            String name,
            long backlog,
            double in,
            double out,
            double noise,
            int batch,
            double inBefore,
            double outBefore) {
        int seeds = TestRun.repetitions(20, 200);
        int all = 0;
        int present = 0;
        int accurate = 0;
        int covered = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            Drain drain = new Drain(new Random(seed), backlog, noise, batch);
            for (int i = 0; i < 60; i++) {
                drain.step(inBefore, outBefore);
            }
            long start = drain.station.nowMillis();
            List<Reading> readings = new ArrayList<>();
            while (drain.step(in, out)) {
                if (drain.station.nowMillis() - start > WARM_UP_MILLIS) {
                    readings.add(new Reading(drain.station.nowMillis(), drain.station.status("billing")));
                }
            }
            int presentBefore = present;
            for (Reading reading : readings) {
                long truth = drain.endMillis - reading.atMillis();
                Long estimate = reading.status().caughtUpInMillis();
                if (estimate != null) {
                    CatchUp range = reading.status().catchUp();
                    present++;
                    accurate += Math.abs(estimate - truth) <= 0.25 * truth ? 1 : 0;
                    covered += range.lowMillis() <= truth && truth <= range.highMillis() ? 1 : 0;
                }
            }
            all += readings.size();
            assertThat(present - presentBefore)
                    .as("readings with an estimate, seed %d", seed)
                    .isGreaterThanOrEqualTo((int) Math.ceil(0.9 * readings.size()));
        }
        assertThat((double) accurate / all)
                .as("within a quarter of the true time")
                .isGreaterThanOrEqualTo(0.9);
        assertThat((double) covered / all).as("true time inside the range").isGreaterThanOrEqualTo(0.85);
    }

    @Test
    void aNoisyBacklogThatDoesNotShrinkRarelyGetsAnEstimate() {
        Drain drain = new Drain(new Random(1), 50_000, 0.3, 10);
        int estimates = 0;
        for (int i = 0; i < 1000; i++) {
            drain.step(40, 40);
            estimates += drain.station.status("billing").caughtUpInMillis() == null ? 0 : 1;
        }
        assertThat(estimates).isLessThan(100);
    }

    /// The minute has three phases: a poll during the burst, a backlog without a consumer, and the drain.
    @Test
    void aBurstBeforeTheDrainDoesNotHideTheEstimate() {
        for (long firstLag = 0; firstLag < 1500; firstLag += 100) {
            SimulatedStation station = new SimulatedStation();
            SimulatedStation.Group group = station.group("billing").member("b-1", 10);
            for (int second = -1; second < 15; second++) {
                group.backlog(second < 0 ? firstLag : 1500 + 3L * second, 90_000);
                station.poll();
            }
            for (int second = 0; second < 60; second++) {
                long lag = 1545 - 25L * second;
                group.backlog(lag + second % 3, 90_000);
                station.poll();
                if (second >= 15) {
                    assertThat(station.status("billing").caughtUpInMillis())
                            .as("at %d s, with a first lag of %d", second, firstLag)
                            .isCloseTo(1000 * lag / 25, withinPercentage(25));
                }
            }
        }
    }

    @Test
    void aResetIsNotATrend() {
        SimulatedStation station = new SimulatedStation();
        SimulatedStation.Group group = station.group("billing").member("b-1", 10);
        for (int second = 0; second < 46; second++) {
            group.backlog(second < 40 ? 0 : 10_000 - 100L * (second - 40), 90_000);
            station.poll();
        }

        assertThat(station.status("billing").caughtUpInMillis()).isCloseTo(95_000, withinPercentage(1));
    }

    private static final class Drain {
        final SimulatedStation station = new SimulatedStation();
        long endMillis;

        private final SimulatedStation.Group group = station.group("billing").member("b-1", 10);
        private final Random random;
        private final double noise;
        private final int batch;
        private double arrived;
        private double processed;

        Drain(Random random, long backlog, double noise, int batch) {
            this.random = random;
            this.arrived = (double) backlog;
            this.noise = noise;
            this.batch = batch;
        }

        /// Advances to the next poll; false if the backlog is gone before it.
        boolean step(double inPerSecond, double outPerSecond) {
            long millis = 900L + random.nextInt(400);
            double expected = inPerSecond * millis / 1000;
            double before = arrived - processed;
            arrived += expected + Math.sqrt(expected) * random.nextGaussian();
            processed += outPerSecond * millis / 1000 * Math.max(0, 1 + noise * random.nextGaussian());
            if (processed >= arrived) {
                endMillis = station.nowMillis() + Math.round(millis * before / (before + processed - arrived));
                return false;
            }
            group.backlog((long) arrived - (long) processed / batch * batch, 90_000);
            station.silent.clear();
            if (random.nextInt(20) == 0) {
                station.silent.add(2);
            }
            station.poll(millis);
            return true;
        }
    }
}
