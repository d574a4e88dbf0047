package dev.stationmaster.desktop.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The log files of a data directory, merged by time. It holds one record of each file in memory.
public final class LogDirectory implements LogFeed {
    private record Source(LogLines lines, LogParser parser) {}

    private record Cursor(LogRecord record, LogParser parser) {}

    private final Path directory;
    private final LogFilter filter;
    private final Map<String, Source> sources = new TreeMap<>();
    private final Set<String> processes = new TreeSet<>();

    public LogDirectory(Path directory, LogFilter filter) {
        this.directory = directory;
        this.filter = filter;
    }

    @Override
    public void poll(Consumer<LogRecord> consumer) throws IOException {
        findSources();
        try {
            PriorityQueue<Cursor> cursors = new PriorityQueue<>(
                    Comparator.comparingLong((Cursor cursor) -> cursor.record().atMillis())
                            .thenComparing(cursor -> cursor.record().process()));
            for (Source source : sources.values()) {
                source.lines().open();
                advance(source.parser(), cursors);
            }
            while (!cursors.isEmpty()) {
                Cursor cursor = cursors.remove();
                consumer.accept(cursor.record());
                advance(cursor.parser(), cursors);
            }
        } finally {
            for (Source source : sources.values()) {
                source.lines().close();
            }
        }
    }

    @Override
    public List<String> processes() {
        return List.copyOf(processes);
    }

    private void advance(LogParser parser, PriorityQueue<Cursor> cursors) throws IOException {
        for (LogRecord record = parser.next(); record != null; record = parser.next()) {
            if (filter.matches(record)) {
                cursors.add(new Cursor(record, parser));
                return;
            }
        }
    }

    private void findSources() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            files.map(file -> file.getFileName().toString().replaceFirst("\\.1$", ""))
                    .filter(name -> name.endsWith(".log"))
                    .forEach(this::add);
        } catch (NoSuchFileException _) {
            // No cluster has been started here yet.
        }
    }

    private void add(String name) {
        // A detached supervisor's standard error, and the record of `recover`.
        String process = name.replace(".log", "").replaceFirst("^(supervisor-errors|recovery)$", "supervisor");
        if (LogFilter.isProcessName(process)) {
            processes.add(process);
            if (filter.includes(process) && !sources.containsKey(name)) {
                LogLines lines = new LogLines(directory.resolve(name));
                sources.put(name, new Source(lines, new LogParser(process, lines, ZoneId.systemDefault())));
            }
        }
    }
}
