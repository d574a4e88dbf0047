package dev.stationmaster.desktop.logs;

import java.util.Locale;
import java.util.Set;

/// Selects log records. Both times are inclusive.
///
/// @param processes empty for all
/// @param level the lowest to include
/// @param text must occur in the record, ignoring case
public record LogFilter(Set<String> processes, LogLevel level, String text, long sinceMillis, long untilMillis) {
    public static final LogFilter ALL = new LogFilter(Set.of(), LogLevel.DEBUG, "", 0, Long.MAX_VALUE);

    public LogFilter {
        processes = Set.copyOf(processes);
        text = text.toLowerCase(Locale.ROOT);
    }

    public static boolean isProcessName(String name) {
        return name.matches("supervisor|gateway|postgres|node-[1-9][0-9]?");
    }

    public boolean includes(String process) {
        return processes.isEmpty() || processes.contains(process);
    }

    public boolean matches(LogRecord record) {
        return includes(record.process())
                && record.level().compareTo(level) >= 0
                && record.atMillis() >= sinceMillis
                && record.atMillis() <= untilMillis
                && (text.isEmpty() || record.text().toLowerCase(Locale.ROOT).contains(text));
    }
}
