package dev.stationmaster.gateway.logs;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a log file from an offset to its end, oldest entry first. Not thread-safe.
final class LogFileReader implements Closeable {
    private static final Pattern FIRST_LINE = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d\\.\\d{3}) ([A-Z]{4,5}) +(.*)", Pattern.DOTALL);
    private static final int TEXT_LENGTH_MAX = 8_192;
    /// A sequence is the time in milliseconds followed by three digits: the source, and a count within the millisecond.
    private static final int SEQUENCES_PER_MILLI = 1_000;

    private static final int SEQUENCES_PER_SOURCE = 100;

    private final SystemLogs.Source source;
    private final BufferedReader lines;
    private @Nullable String line;
    private long lastMillis;
    private int countInMilli;

    LogFileReader(SystemLogs.Source source, FileChannel file, long offset) throws IOException {
        this.source = source;
        this.lines = new BufferedReader(
                new InputStreamReader(Channels.newInputStream(file.position(offset)), StandardCharsets.UTF_8));
        this.line = lines.readLine();
    }

    /// Skips lines that precede the first entry, such as the rest of the line at the offset.
    Optional<SystemLogEntry> next() throws IOException {
        while (line != null) {
            Matcher first = FIRST_LINE.matcher(line);
            line = lines.readLine();
            Optional<Instant> time = first.matches() ? time(first.group(1), first.group(2)) : Optional.empty();
            if (time.isPresent()) {
                return Optional.of(new SystemLogEntry(
                        sequence(time.get()),
                        type(first.group(3)),
                        source.name(),
                        withContinuation(first.group(4)),
                        time.get()));
            }
        }
        return Optional.empty();
    }

    private String withContinuation(String firstLine) throws IOException {
        StringBuilder text = new StringBuilder(firstLine);
        while (line != null && !FIRST_LINE.matcher(line).matches()) {
            if (text.length() < TEXT_LENGTH_MAX) {
                text.append('\n').append(line);
            }
            line = lines.readLine();
        }
        return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
    }

    private long sequence(Instant time) {
        long millis = time.toEpochMilli();
        // Threads write slightly out of order; such an entry is numbered after its predecessor.
        boolean follows = millis <= lastMillis && lastMillis - millis < 1_000;
        countInMilli = follows ? countInMilli + 1 : 0;
        lastMillis = (follows ? lastMillis : millis) + countInMilli / SEQUENCES_PER_SOURCE;
        countInMilli %= SEQUENCES_PER_SOURCE;
        return lastMillis * SEQUENCES_PER_MILLI + (long) source.number() * SEQUENCES_PER_SOURCE + countInMilli;
    }

    private static Optional<Instant> time(String date, String time) {
        try {
            return Optional.of(LocalDateTime.parse(date + "T" + time)
                    .atZone(ZoneId.systemDefault())
                    .toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static String type(String level) {
        return switch (level) {
            case "ERROR" -> "err";
            case "WARN" -> "warn";
            case "INFO" -> "info";
            default -> "sys";
        };
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
