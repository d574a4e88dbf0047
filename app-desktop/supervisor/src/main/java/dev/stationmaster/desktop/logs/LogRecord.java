package dev.stationmaster.desktop.logs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One log event.
///
/// @param atMillis 0 for output that precedes the first timestamp of its file
/// @param process `supervisor`, `gateway`, `postgres` or `node-K`
/// @param text as it was logged, so it may contain any character; a stack trace follows on further lines
public record LogRecord(long atMillis, String process, LogLevel level, String text) {
    private static final Pattern ORIGIN = Pattern.compile("^\\[.*?] ([\\w$]+) - ");

    /// The first line, without the names of thread and logger.
    public String message() {
        return ORIGIN.matcher(text.lines().findFirst().orElse("")).replaceFirst("");
    }

    /// Empty if the record names none.
    public String logger() {
        Matcher origin = ORIGIN.matcher(text);
        return origin.find() ? origin.group(1) : "";
    }

    /// The lines after the first.
    public List<String> details() {
        return text.lines().skip(1).toList();
    }
}
