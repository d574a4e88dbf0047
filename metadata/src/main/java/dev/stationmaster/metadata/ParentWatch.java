package dev.stationmaster.metadata;

import java.io.IOException;
import java.io.InputStream;

/// How a node or the gateway learns that it is to end: its standard input does. The supervisor closes it to stop the
/// process, and the system does when the supervisor dies. Unlike signals, that is the same on every system.
public final class ParentWatch {
    private ParentWatch() {}

    /// @param onEnd run once, on a thread of its own
    public static void start(InputStream input, Runnable onEnd) {
        Thread.ofPlatform().daemon().name("parent-watch").start(() -> {
            try {
                while (input.read() >= 0) {
                    // Only the end counts. It is read for, since skipping in a pipe fails on Windows.
                }
            } catch (IOException broken) {
                // The same as the end.
            }
            onEnd.run();
        });
    }
}
