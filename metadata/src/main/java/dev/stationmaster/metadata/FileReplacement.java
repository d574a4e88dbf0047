package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;

/// Puts a file in the place of another in one step, for all modules. Windows refuses that while somebody has one of
/// them open, as readers and virus scanners do for a moment: there it is tried again for about a second.
public final class FileReplacement {
    static final int TRIES_MAX = 10;

    interface Move {
        void run() throws IOException;
    }

    private FileReplacement() {}

    /// Both are on one volume; `to` need not exist. Flushes nothing.
    public static void replace(Path from, Path to) throws IOException {
        insist(
                OperatingSystem.current(),
                () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    static void insist(OperatingSystem system, Move move) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                move.run();
                return;
            } catch (FileSystemException refused) {
                // A sharing violation has no class of its own.
                boolean mayPass = system == OperatingSystem.WINDOWS && !(refused instanceof NoSuchFileException);
                if (!mayPass || tries == TRIES_MAX || !paused(1L << tries)) {
                    throw refused;
                }
            }
        }
    }

    private static boolean paused(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
