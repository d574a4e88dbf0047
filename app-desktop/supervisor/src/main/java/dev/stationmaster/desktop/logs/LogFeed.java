package dev.stationmaster.desktop.logs;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/// The log records that match a filter. Not thread-safe; it holds nothing open between calls.
public interface LogFeed {
    /// Passes the records that no earlier call has passed, merged by time, oldest first.
    void poll(Consumer<LogRecord> consumer) throws IOException;

    /// The processes whose logs the last poll found.
    List<String> processes();

    /// Polls, and keeps only the newest `count` records.
    default List<LogRecord> pollNewest(int count) throws IOException {
        Deque<LogRecord> newest = new ArrayDeque<>();
        poll(record -> {
            newest.addLast(record);
            if (newest.size() > count) {
                newest.removeFirst();
            }
        });
        return List.copyOf(newest);
    }
}
