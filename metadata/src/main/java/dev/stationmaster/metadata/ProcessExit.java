package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Waits for a process that need not be a child of this one. [ProcessHandle#onExit] polls such a process every 300 ms
/// or
/// less often, and counts it as alive until its parent has reaped it.
public final class ProcessExit {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private ProcessExit() {}

    /// An interrupt does not end the wait, and stays set.
    ///
    /// @return whether the process has exited
    public static boolean await(ProcessHandle process, Duration timeout) {
        long start = System.nanoTime();
        boolean isInterrupted = Thread.interrupted();
        try {
            while (process.isAlive() && !isZombie(process)) {
                if (System.nanoTime() - start > timeout.toNanos()) {
                    return false;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                isInterrupted |= Thread.interrupted();
            }
            return true;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Known only on Linux. The files and ports of a process are closed once its last thread has exited. Our own
    /// children do not count, because the JVM is about to reap them.
    private static boolean isZombie(ProcessHandle process) {
        try {
            List<String> status =
                    Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1);
            return status.contains("State:\tZ (zombie)")
                    && status.contains("Threads:\t1")
                    && !status.contains("PPid:\t" + ProcessHandle.current().pid());
        } catch (IOException _) {
            return false;
        }
    }
}
