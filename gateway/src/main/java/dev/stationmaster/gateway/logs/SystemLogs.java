package dev.stationmaster.gateway.logs;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The logs of all nodes and the gateway as one sequence. Thread-safe.
public final class SystemLogs {
    public static final int PAGE_SIZE = 100;

    private static final int NODES_MAX = 9;
    private static final long FIRST_WINDOW_BYTES = 64 * 1024;
    private static final int WINDOW_GROWTH = 8;
    private static final Comparator<SystemLogEntry> OLDEST_FIRST = Comparator.comparingLong(SystemLogEntry::sequence);

    /// @param number 0 for the gateway, otherwise the node's
    record Source(int number, String name, Path file) {
        /// Newest first.
        List<Path> files() {
            return List.of(file, file.resolveSibling(file.getFileName() + ".1"));
        }
    }

    private record Cursor(SystemLogEntry entry, LogFileReader reader) {}

    private final Optional<Path> directory;
    private final Supplier<Instant> oldest;

    /// @param directory empty for a gateway without a data directory, which has no log files
    /// @param oldest returns the time before which entries are past their retention
    public SystemLogs(Optional<Path> directory, Supplier<Instant> oldest) {
        this.directory = directory;
        this.oldest = oldest;
    }

    public List<String> sourceNames() {
        return sources().stream().map(Source::name).toList();
    }

    private List<Source> sources() {
        List<Source> sources = new ArrayList<>();
        directory.ifPresent(logs -> {
            for (int node = 1; node <= NODES_MAX; node++) {
                sources.add(new Source(node, "memphis-" + (node - 1), logs.resolve("node-" + node + ".log")));
            }
            sources.add(new Source(0, "rest-gateway", logs.resolve("gateway.log")));
        });
        return sources.stream().filter(source -> Files.exists(source.file())).toList();
    }

    /// Returns up to [#PAGE_SIZE] entries, newest first.
    public List<SystemLogEntry> page(Predicate<String> source, Predicate<String> type, long sequenceMax)
            throws IOException {
        Instant from = oldest.get();
        Predicate<SystemLogEntry> wanted = entry -> entry.sequence() <= sequenceMax
                && type.test(entry.type())
                && !entry.time().isBefore(from);
        List<SystemLogEntry> found = new ArrayList<>();
        for (Source each : sources()) {
            if (source.test(each.name())) {
                int start = found.size();
                for (Path file : each.files()) {
                    if (found.size() - start < PAGE_SIZE) {
                        found.addAll(tail(each, file, wanted));
                    }
                }
            }
        }
        return found.stream().sorted(OLDEST_FIRST.reversed()).limit(PAGE_SIZE).toList();
    }

    /// Widens the window at the end of the file until it holds a page or the whole file.
    private static Collection<SystemLogEntry> tail(Source source, Path path, Predicate<SystemLogEntry> wanted)
            throws IOException {
        for (long window = FIRST_WINDOW_BYTES; ; window *= WINDOW_GROWTH) {
            try (FileChannel file = FileChannel.open(path)) {
                long offset = Math.max(0, file.size() - window);
                Deque<SystemLogEntry> last = lastPage(new LogFileReader(source, file, offset), wanted);
                if (offset == 0 || last.size() == PAGE_SIZE) {
                    return last;
                }
            } catch (NoSuchFileException _) {
                return List.of();
            }
        }
    }

    private static Deque<SystemLogEntry> lastPage(LogFileReader reader, Predicate<SystemLogEntry> wanted)
            throws IOException {
        Deque<SystemLogEntry> last = new ArrayDeque<>();
        for (Optional<SystemLogEntry> next = reader.next(); next.isPresent(); next = reader.next()) {
            next.filter(wanted).ifPresent(last::addLast);
            if (last.size() > PAGE_SIZE) {
                last.removeFirst();
            }
        }
        return last;
    }

    /// Writes one `source: text` line for each entry, oldest first.
    public void writeTo(OutputStream out) throws IOException {
        Instant from = oldest.get();
        List<LogFileReader> readers = new ArrayList<>();
        try {
            openAll(readers);
            PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(Cursor::entry, OLDEST_FIRST));
            for (LogFileReader reader : readers) {
                reader.next().ifPresent(entry -> cursors.add(new Cursor(entry, reader)));
            }
            while (!cursors.isEmpty()) {
                Cursor cursor = cursors.remove();
                SystemLogEntry entry = cursor.entry();
                if (!entry.time().isBefore(from)) {
                    String line = "%s: %s %s %s\n"
                            .formatted(
                                    entry.source(),
                                    entry.time(),
                                    entry.type(),
                                    entry.text().replace("\n", "\\n"));
                    out.write(line.getBytes(StandardCharsets.UTF_8));
                }
                cursor.reader().next().ifPresent(next -> cursors.add(new Cursor(next, cursor.reader())));
            }
        } finally {
            for (LogFileReader reader : readers) {
                reader.close();
            }
        }
    }

    private void openAll(List<LogFileReader> readers) throws IOException {
        for (Source source : sources()) {
            for (Path file : source.files()) {
                try {
                    readers.add(new LogFileReader(source, FileChannel.open(file), 0));
                } catch (NoSuchFileException _) {
                    // The log has not been rotated yet.
                }
            }
        }
    }
}
