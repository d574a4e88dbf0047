package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/// Renames files and directories, for all modules, and waits out [SharingViolations]. Flushes nothing.
public final class FileReplacement {
    private static final Duration FILE_TIMEOUT = Duration.ofSeconds(5);

    /// A directory cannot be renamed while any file in it is open, and a scanner reads all new ones in turn.
    private static final Duration DIRECTORY_TIMEOUT = Duration.ofSeconds(30);

    private FileReplacement() {}

    /// Replaces `to` atomically. Both are on one volume; `to` need not exist.
    public static void replace(Path from, Path to) throws IOException {
        move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /// As [Files#move].
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        SharingViolations.retry(
                OperatingSystem.current(),
                Files.isDirectory(from) ? DIRECTORY_TIMEOUT : FILE_TIMEOUT,
                () -> Files.move(from, to, options));
    }
}
