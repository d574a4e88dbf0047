package dev.stationmaster.testing;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Directories that are prepared once and used by many tests.
public final class TestDirectories {
    private TestDirectories() {}

    /// Copies a directory tree with its permissions. `target` must not exist.
    public static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> tree = Files.walk(source)) {
            for (Path path : tree.toList()) {
                Files.copy(path, target.resolve(source.relativize(path)), COPY_ATTRIBUTES, NOFOLLOW_LINKS);
            }
        }
    }

    /// Runs `action`, which may fill `directory`, while no other test JVM does the same.
    public static synchronized void runLocked(Path directory, Runnable action) throws IOException {
        Path lockFile = directory.resolveSibling(directory.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(lockFile, CREATE, WRITE);
                FileLock _ = channel.lock()) {
            action.run();
        }
    }
}
