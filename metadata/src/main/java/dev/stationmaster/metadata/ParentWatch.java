package dev.stationmaster.metadata;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/// How a node or the gateway learns that it is to end: its standard input does. The supervisor closes it to stop the
/// process, and the system does when the supervisor dies. Unlike signals, that is the same on every system.
public final class ParentWatch {
    private static final int LINE_CHARS_MAX = 200;

    private ParentWatch() {}

    /// @param onEnd run once, on a thread of its own
    public static void start(InputStream input, Runnable onEnd) {
        start(input, _ -> {}, onEnd);
    }

    /// @param onLine receives each line of ASCII text before the end, cut to 200 characters
    public static void start(InputStream input, Consumer<String> onLine, Runnable onEnd) {
        Thread.ofPlatform().daemon().name("parent-watch").start(() -> {
            try {
                StringBuilder line = new StringBuilder();
                for (int next = input.read(); next >= 0; next = input.read()) {
                    if (next == '\n') {
                        onLine.accept(line.toString());
                        line.setLength(0);
                    } else if (line.length() < LINE_CHARS_MAX) {
                        line.append((char) next);
                    }
                }
            } catch (IOException broken) {
                // The same as the end.
            }
            onEnd.run();
        });
    }
}
