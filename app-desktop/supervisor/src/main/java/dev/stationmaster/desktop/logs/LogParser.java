package dev.stationmaster.desktop.logs;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Groups the lines of one process into records. It reads the format of the Java processes, which use local time, and
/// that of PostgreSQL, which uses UTC.
final class LogParser {
    private static final int TEXT_LENGTH_MAX = 16 << 10;
    private static final String TIME = "(\\d{4})-(\\d\\d)-(\\d\\d) (\\d\\d):(\\d\\d):(\\d\\d)\\.(\\d{3}) ";
    private static final Pattern JAVA = Pattern.compile(TIME + "(TRACE|DEBUG|INFO|WARN|ERROR) +");
    private static final Pattern POSTGRES = Pattern.compile(TIME + "UTC \\[\\d+] ([A-Z]+)\\d?: +");
    private static final Set<String> POSTGRES_DETAILS =
            Set.of("DETAIL", "HINT", "CONTEXT", "STATEMENT", "QUERY", "LOCATION");
    private static final Pattern STACK_TRACE = Pattern.compile("\\s|Caused by: |(?:[\\w$]++\\.)++[\\w$]++(?::|$)");
    private static final int LEVEL_GROUP = 8;

    private final String process;
    private final LogLines lines;
    private final ZoneId zone;
    private @Nullable String lookahead;
    private long lastMillis;
    private LogLevel lastLevel = LogLevel.WARN;

    LogParser(String process, LogLines lines, ZoneId zone) {
        this.process = process;
        this.lines = lines;
        this.zone = zone;
    }

    /// Null when no complete line is left.
    @Nullable
    LogRecord next() throws IOException {
        String first = lookahead == null ? lines.next() : lookahead;
        while (first != null && first.isEmpty()) {
            first = lines.next();
        }
        if (first == null) {
            lookahead = null;
            return null;
        }
        StringBuilder text = new StringBuilder(begin(first));
        for (lookahead = lines.next(); lookahead != null; lookahead = lines.next()) {
            String detail = continuation(lookahead);
            if (detail == null) {
                break;
            }
            if (text.length() < TEXT_LENGTH_MAX) {
                text.append('\n').append(detail);
            }
        }
        return new LogRecord(lastMillis, process, lastLevel, text.toString());
    }

    /// Sets time and level, and returns the rest of the line. Output without a timestamp, such as the JVM's, gets
    /// the time of the record before it.
    private String begin(String line) {
        String detail = continuation(line);
        if (detail != null) {
            return detail;
        }
        boolean isPostgres = process.equals("postgres");
        Matcher header = (isPostgres ? POSTGRES : JAVA).matcher(line);
        if (header.lookingAt()) {
            try {
                lastMillis = time(header)
                        .atZone(isPostgres ? ZoneOffset.UTC : zone)
                        .toInstant()
                        .toEpochMilli();
                lastLevel = level(header.group(LEVEL_GROUP));
                return line.substring(header.end());
            } catch (DateTimeException _) {
                // Not a timestamp after all.
            }
        }
        lastLevel = line.contains("Error") || line.contains("Exception") ? LogLevel.ERROR : LogLevel.WARN;
        return line;
    }

    /// Null if the line starts a record.
    private @Nullable String continuation(String line) {
        if (process.equals("postgres")) {
            Matcher header = POSTGRES.matcher(line);
            if (header.lookingAt()) {
                return POSTGRES_DETAILS.contains(header.group(LEVEL_GROUP))
                        ? line.substring(header.start(LEVEL_GROUP))
                        : null;
            }
        }
        return line.isEmpty() || STACK_TRACE.matcher(line).lookingAt() ? line : null;
    }

    private static LocalDateTime time(Matcher header) {
        int[] parts = new int[LEVEL_GROUP];
        for (int group = 1; group < LEVEL_GROUP; group++) {
            parts[group] = Integer.parseInt(header.group(group));
        }
        return LocalDateTime.of(parts[1], parts[2], parts[3], parts[4], parts[5], parts[6], parts[7] * 1_000_000);
    }

    private static LogLevel level(String name) {
        return switch (name) {
            case "ERROR", "FATAL", "PANIC" -> LogLevel.ERROR;
            case "WARN", "WARNING" -> LogLevel.WARN;
            case "DEBUG", "TRACE" -> LogLevel.DEBUG;
            default -> LogLevel.INFO;
        };
    }
}
