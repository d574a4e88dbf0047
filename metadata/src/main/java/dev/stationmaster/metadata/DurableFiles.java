package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Changes to directories that survive a power cut. The fsync of a file covers neither its name nor its directory's.
public final class DurableFiles {
    private DurableFiles() {}

    /// As [FileReplacement#replace], and durable on return. The contents of `from` must have been fsynced.
    public static void replace(Path from, Path to) throws IOException {
        FileReplacement.replace(from, to);
        syncName(to);
    }

    /// As [Files#createDirectories], and those that it creates are durable on return.
    public static void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && Files.notExists(parent)) {
            createDirectories(parent);
        }
        Files.createDirectories(directory);
        syncName(directory);
    }

    /// Makes the creation, renaming or deletion of `path` durable, by an fsync of its directory.
    public static void syncName(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null || OperatingSystem.current() == OperatingSystem.WINDOWS) {
            return;
        }
        try (FileChannel channel = FileChannel.open(parent, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (AccessDeniedException _) {
            // A directory that can be written but not read cannot be fsynced, like any directory on Windows.
        }
    }
}
