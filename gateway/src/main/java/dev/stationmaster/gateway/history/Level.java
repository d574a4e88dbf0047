package dev.stationmaster.gateway.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The history at one resolution: a folder of files, each of one span of time and named by its first second.
///
/// Written by the watch thread; read by any, beside the writing.
final class Level implements AutoCloseable {
    private final Resolution resolution;
    private final Path directory;
    /// By their first second; readers see a file as soon as it is there.
    private final ConcurrentSkipListMap<Long, Path> segments = new ConcurrentSkipListMap<>();

    private @Nullable SegmentWriter writer;
    private long written;
    private long closedBytes;

    Level(Resolution resolution, Path directory) throws IOException {
        this.resolution = resolution;
        this.directory = Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> {
                String name = file.getFileName().toString();
                if (name.matches("\\d{1,18}")) {
                    segments.put(Long.parseLong(name), file);
                }
            });
        }
        for (Path file : segments.values()) {
            SegmentReader.checkVersion(file);
        }
    }

    void write(long second, Map<Series, Double> figures) throws IOException {
        SegmentWriter open = writer(second);
        open.write(second, figures);
        if (closedBytes + open.bytes() > resolution.bytesMax() && segments.size() > 1) {
            drop(farthestFrom(written));
        }
    }

    private SegmentWriter writer(long second) throws IOException {
        long start = second - Math.floorMod(second, resolution.segmentSeconds());
        SegmentWriter open = writer;
        if (open != null && start == written) {
            return open;
        }
        close();
        dropSurplus(start);
        Path file = directory.resolve(Long.toString(start));
        open = new SegmentWriter(file);
        writer = open;
        written = start;
        segments.put(start, file);
        closedBytes = 0;
        for (Path other : segments.values()) {
            closedBytes += other.equals(file) ? 0 : Files.size(other);
        }
        return open;
    }

    /// Makes room for a file. Files are dropped by count and not by age, so that a wrong date does not empty the
    /// history.
    private void dropSurplus(long start) throws IOException {
        long othersMax = resolution.keptSeconds() / resolution.segmentSeconds();
        while (segments.size() - (segments.containsKey(start) ? 1 : 0) > othersMax) {
            drop(farthestFrom(start));
        }
    }

    private long farthestFrom(long start) {
        return start - segments.firstKey() >= segments.lastKey() - start ? segments.firstKey() : segments.lastKey();
    }

    private void drop(long start) throws IOException {
        Path file = segments.remove(start);
        if (file != null && Files.exists(file)) {
            closedBytes -= Files.size(file);
            Files.delete(file);
        }
    }

    /// Last second that is written; 0 without any.
    long newest() throws IOException {
        long[] newest = {0};
        for (Path file : segments.descendingMap().values()) {
            SegmentReader.read(file, new SegmentReader.Visitor() {
                @Override
                public void onColumns(List<Series> more) {}

                @Override
                public void onRow(long second, ByteBuffer values) {
                    newest[0] = Math.max(newest[0], second);
                }
            });
            if (newest[0] > 0) {
                break;
            }
        }
        return newest[0];
    }

    /// All rows from a second on, in the order in which they were written.
    void replay(long fromSecond, BiConsumer<Long, Map<Series, Double>> row) throws IOException {
        for (Path file : spanning(fromSecond, Long.MAX_VALUE)) {
            List<Series> columns = new ArrayList<>();
            SegmentReader.read(file, new SegmentReader.Visitor() {
                @Override
                public void onColumns(List<Series> more) {
                    columns.addAll(more);
                }

                @Override
                public void onRow(long second, ByteBuffer values) {
                    if (second >= fromSecond) {
                        Map<Series, Double> figures = new HashMap<>();
                        for (Series series : columns.subList(0, values.remaining() / Short.BYTES)) {
                            figures.put(series, PackedFigure.unpack(values.getShort()));
                        }
                        row.accept(second, figures);
                    }
                }
            });
        }
    }

    /// A value a step from the first to the last, both inclusive and begins of steps; NaN where nothing is known.
    Map<Series, double[]> read(List<Series> wanted, long first, long last) {
        int steps = (int) ((last - first) / resolution.stepSeconds()) + 1;
        Map<Series, double[]> lines = new HashMap<>();
        for (Series series : wanted) {
            double[] line = new double[steps];
            Arrays.fill(line, Double.NaN);
            lines.put(series, line);
        }
        for (Path file : spanning(first, last)) {
            try {
                SegmentReader.read(file, new Columns(lines, first, resolution.stepSeconds()));
            } catch (NoSuchFileException _) {
                // It grew too old since we listed it.
            } catch (IOException e) {
                throw new UncheckedIOException("Failed to read the metrics history", e);
            }
        }
        return lines;
    }

    private List<Path> spanning(long first, long last) {
        Long from = segments.floorKey(first);
        return List.copyOf(segments.subMap(from == null ? Long.MIN_VALUE : from, true, last, true)
                .values());
    }

    /// Takes the wanted columns out of the rows of one file.
    private static final class Columns implements SegmentReader.Visitor {
        private final Map<Series, double[]> lines;
        private final long first;
        private final int step;
        private final List<Integer> offsets = new ArrayList<>();
        private final List<double[]> targets = new ArrayList<>();
        private int count;

        Columns(Map<Series, double[]> lines, long first, int step) {
            this.lines = lines;
            this.first = first;
            this.step = step;
        }

        @Override
        public void onColumns(List<Series> more) {
            for (Series series : more) {
                double[] line = lines.get(series);
                if (line != null) {
                    offsets.add(count * Short.BYTES);
                    targets.add(line);
                }
                count++;
            }
        }

        @Override
        public void onRow(long second, ByteBuffer values) {
            long at = Math.floorDiv(second - first, step);
            for (int column = 0; column < offsets.size(); column++) {
                double[] line = targets.get(column);
                int offset = offsets.get(column);
                if (at >= 0 && at < line.length && offset < values.limit()) {
                    line[(int) at] = PackedFigure.unpack(values.getShort(offset));
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        SegmentWriter open = writer;
        writer = null;
        if (open != null) {
            open.close();
        }
    }
}
