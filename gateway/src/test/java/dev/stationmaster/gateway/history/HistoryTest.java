package dev.stationmaster.gateway.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Figures over time, on a simulated clock.
@IntegrationTest
class HistoryTest {
    private static final long START = 1_800_000_000L;
    private static final long DAY = 86_400;
    private static final Series IN = Series.of(Figure.STATION_IN, "s7");
    private static final Series LAG = new Series(Figure.GROUP_UNDELIVERED, "s7", "g7");

    @TempDir
    private Path directory;

    /// What was recorded, by second.
    private final TreeSet<Long> recorded = new TreeSet<>();

    /// Anything between 0 and a million, the same each time it is asked.
    private static double value(Series series, long second) {
        long mixed = (series.figure().code() * 1_000_003L + series.owner().hashCode()) * 0x9E3779B97F4A7C15L
                + second * 0xD1B54A32D192ED03L;
        return ((mixed ^ mixed >>> 29) >>> 8) % 1_000_000;
    }

    private static List<Series> cluster(int stations, int groups, int firstStation) {
        List<Series> all = new ArrayList<>();
        for (int s = 0; s < stations; s++) {
            String station = "s" + (s < 10 ? s : s + firstStation);
            all.add(Series.of(Figure.STATION_IN, station));
            all.add(Series.of(Figure.STATION_OUT, station));
        }
        for (int g = 0; g < groups; g++) {
            String station = "s" + (g % 10);
            all.add(new Series(Figure.GROUP_UNDELIVERED, station, "g" + g));
            all.add(new Series(Figure.GROUP_ACK_PENDING, station, "g" + g));
        }
        return all;
    }

    private void record(History history, List<Series> cluster, long second) {
        Map<Series, Double> figures = new HashMap<>();
        cluster.forEach(series -> figures.put(series, value(series, second)));
        history.record(second, figures);
        recorded.add(second);
    }

    private void check(Lines lines, Series series) {
        double[] line = lines.values().get(series);
        long second = lines.endSecond() - (line.length - 1L) * lines.stepSeconds();
        for (double seen : line) {
            DoubleStream there = recorded.subSet(second, second + lines.stepSeconds()).stream()
                    .mapToDouble(each -> value(series, each));
            double right = series.figure().kind() == Figure.Kind.LEVEL
                    ? there.max().orElse(Double.NaN)
                    : there.average().orElse(Double.NaN);
            if (Double.isNaN(right)) {
                assertThat(seen).as("%s at %d", series, second).isNaN();
            } else {
                assertThat(seen).as("%s at %d", series, second).isCloseTo(right, Offset.offset(right * 0.0006 + 0.02));
            }
            second += lines.stepSeconds();
        }
    }

    private long bytes() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /// Each resolution keeps only its own span, so older seconds are recorded as sparsely as nobody can tell anymore.
    /// The usual run has a tenth of the stations, groups and bytes.
    @Test
    void sevenDaysOf200StationsAnd500GroupsFitIn50Megabytes() throws IOException {
        int scale = TestRun.isLong() ? 10 : 1;
        long end = START + 8 * DAY;
        try (History history = History.open(directory)) {
            // Each day all but ten stations are new: what is gone must not be carried along.
            List<List<Series>> clusters = IntStream.rangeClosed(0, 8)
                    .mapToObj(day -> cluster(20 * scale, 50 * scale, 200 * day))
                    .toList();
            for (long second = START;
                    second <= end;
                    second += end - second > 25_000 ? 60 : end - second > 1500 ? 10 : 1) {
                record(history, clusters.get((int) ((second - START) / DAY)), second);
            }
            assertThat(bytes()).isLessThan(5_000_000L * scale);
            for (long span : List.of(300L, 900L, 3600L, 21_600L, DAY, 7 * DAY)) {
                Lines lines = history.read(List.of(IN, LAG), span);
                assertThat(lines.values().get(IN)).hasSize((int) (span / lines.stepSeconds()));
                check(lines, IN);
                check(lines, LAG);
            }
        }
    }

    @Test
    void theOldestSecondsGoWhenTheirSizeLimitIsReached() {
        Map<Series, Double> figures = new HashMap<>();
        cluster(2000, 0, 0).forEach(series -> figures.put(series, 4000.0));
        try (History history = History.open(directory)) {
            for (long second = START; second < START + 900; second++) {
                history.record(second, figures);
            }
            assertThat(history.read(List.of(IN), 300).of(IN)).hasSize(300).containsOnly(4000.0);
            assertThat(history.read(List.of(IN), 800).of(IN).getFirst()).isNull();
        }
    }

    @Test
    @LongRunOnly
    void moreStationsThanFitHaveAShorterPast() throws IOException {
        long end = START + 2 * DAY;
        Map<Series, Double> figures = new HashMap<>();
        cluster(3000, 1000, 0).forEach(series -> figures.put(series, 4000.0));
        try (History history = History.open(directory)) {
            for (long second = START; second <= end; second += 60) {
                history.record(second, figures);
                if (second % 36_000 == 0) {
                    assertThat(bytes()).isLessThan(50_000_000);
                }
            }
            assertThat(history.read(List.of(IN), 20 * 3600).of(IN))
                    .hasSize(1200)
                    .containsOnly(4000.0);
            assertThat(history.read(List.of(IN), 2 * DAY).of(IN).getFirst()).isNull();
        }
    }

    static LongStream seeds() {
        return new Random(TestRun.seed()).longs(TestRun.repetitions(1, 30));
    }

    /// A gateway that is killed at any moment, with its newest file torn, goes on with what was whole.
    @ParameterizedTest
    @MethodSource("seeds")
    void goesOnAfterAKillAndATornFile(long seed) throws IOException {
        Random random = new Random(seed);
        List<Series> cluster = cluster(10, 10, 0);
        long second = START + random.nextInt(5000);
        for (int life = 0; life < 12; life++) {
            // Never closed: killed.
            History history = History.open(directory);
            assertThat(history.newestSecond()).isEqualTo(recorded.isEmpty() ? 0 : recorded.last());
            second += random.nextInt(100) + 5;
            for (long end = second + random.nextInt(400); second <= end; second++) {
                record(history, cluster, second);
            }
            for (long span : List.of(900L, 3600L, DAY)) {
                Lines lines = history.read(List.of(IN, LAG), span);
                check(lines, IN);
                check(lines, LAG);
            }
            tear(random);
        }
    }

    /// The last second is cut or written over.
    private void tear(Random random) throws IOException {
        Path newest;
        try (Stream<Path> files = Files.list(directory.resolve("seconds"))) {
            newest = files.max(Comparator.comparing(file -> file.getFileName().toString()))
                    .orElseThrow();
        }
        try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
            int off = 1 + random.nextInt(20);
            if (random.nextBoolean()) {
                file.setLength(file.length() - off);
            } else {
                long at = file.length() - off;
                file.seek(at);
                int other = file.read() ^ random.nextInt(1, 256);
                file.seek(at);
                file.write(other);
            }
        }
        recorded.remove(recorded.last());
    }

    @Test
    void bridgesASlowRoundButNotASilence() {
        try (History history = History.open(directory)) {
            for (long second : new long[] {START, START + 3, START + 10}) {
                history.record(second, Map.of(IN, (double) (second - START)));
            }
            Lines lines = history.read(List.of(IN), 11);
            assertThat(lines.of(IN)).containsExactly(0.0, 3.0, 3.0, 3.0, null, null, null, null, null, null, 10.0);
            assertThat(history.read(List.of(IN), 300).withoutEmptyStart().of(IN))
                    .hasSize(11);
        }
    }

    @Test
    void goesOnWhenTheClockIsSetBack() {
        try (History history = History.open(directory)) {
            List<Series> cluster = List.of(IN);
            for (long second = START; second < START + 200; second++) {
                record(history, cluster, second);
            }
            recorded.clear();
            for (long second = START - 9000; second < START - 8700; second++) {
                record(history, cluster, second);
            }
            check(history.read(cluster, 200), IN);
            check(history.read(cluster, 3600), IN);
        }
    }

    @Test
    void aWrongDateDoesNotEmptyTheHistory() {
        try (History history = History.open(directory)) {
            for (long start : new long[] {START, START + 30 * DAY, START + 300}) {
                for (long second = start; second < start + 130; second++) {
                    record(history, List.of(IN), second);
                }
            }

            check(history.read(List.of(IN), 900), IN);
            check(history.read(List.of(IN), DAY), IN);
        }
    }
}
