package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.gateway.compat.LogsForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The newest records of the nodes and the gateway, as the management API pages them.
final class HttpLogFeed implements LogFeed {
    private static final int PAGE_SIZE = 100;
    private static final int PAGES_MAX = 10;

    /// A sequence is a time in milliseconds followed by three digits.
    private static final long SEQUENCES_PER_MILLI = 1_000;

    /// Processes write independently, so a record may appear after a later one of another process.
    private static final long OVERLAP = 5_000 * SEQUENCES_PER_MILLI;

    /// Returns the newest records of a source up to a sequence, newest first.
    interface Pages {
        List<LogsForm.Entry> get(String source, long sequenceMax);
    }

    private final LogFilter filter;
    private final Pages pages;
    private final Map<String, Long> lastSequences = new TreeMap<>();

    HttpLogFeed(LogFilter filter, Pages pages) {
        this.filter = filter;
        this.pages = pages;
    }

    @Override
    public void poll(Consumer<LogRecord> consumer) {
        long known = lastSequences.values().stream()
                .mapToLong(last -> last - OVERLAP)
                .max()
                .orElse(filter.sinceMillis() * SEQUENCES_PER_MILLI);
        long sequenceMax =
                Math.min(filter.untilMillis(), Long.MAX_VALUE / SEQUENCES_PER_MILLI - 1) * SEQUENCES_PER_MILLI
                        + SEQUENCES_PER_MILLI
                        - 1;
        String source = filter.processes().size() == 1
                ? sourceOf(filter.processes().iterator().next())
                : "empty";
        List<LogsForm.Entry> entries = new ArrayList<>();
        for (int i = 0; i < PAGES_MAX && sequenceMax > known; i++) {
            List<LogsForm.Entry> page = pages.get(source, sequenceMax);
            entries.addAll(page);
            sequenceMax = page.size() < PAGE_SIZE ? known : page.getLast().messageSeq() - 1;
        }
        for (LogsForm.Entry entry : entries.reversed()) {
            String process = processOf(entry.source());
            if (LogFilter.isProcessName(process) && entry.messageSeq() > lastSequences.getOrDefault(process, 0L)) {
                lastSequences.put(process, entry.messageSeq());
                LogRecord record = new LogRecord(
                        Instant.parse(entry.createdAt()).toEpochMilli(), process, levelOf(entry.type()), entry.data());
                if (filter.matches(record)) {
                    consumer.accept(record);
                }
            }
        }
    }

    @Override
    public List<String> processes() {
        return List.copyOf(lastSequences.keySet());
    }

    private static String sourceOf(String process) {
        return process.startsWith("node-")
                ? "memphis-" + (Integer.parseInt(process.substring("node-".length())) - 1)
                : "rest-" + process;
    }

    private static String processOf(String source) {
        return source.matches("memphis-[0-9]{1,2}")
                ? "node-" + (Integer.parseInt(source.substring("memphis-".length())) + 1)
                : source.replace("rest-", "");
    }

    private static LogLevel levelOf(String type) {
        return switch (type) {
            case "err" -> LogLevel.ERROR;
            case "warn" -> LogLevel.WARN;
            default -> LogLevel.INFO;
        };
    }
}
