package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.storage.StorageException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where the streams of a group have their files: one directory for each, and no name is used
/// twice. A deleted one goes when a checkpoint that does not name it is durable. Confined to the group loop.
final class StreamDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(StreamDirectories.class);

    private final Path base;
    private final Executor deleter;
    private List<Path> dropped = new ArrayList<>();
    private List<Path> droppedAtImage = new ArrayList<>();

    /// @param deleter deletes directories off the loop
    StreamDirectories(Path base, Executor deleter) {
        this.deleter = deleter;
        this.base = base;
    }

    /// @param epoch of the move that brought the stream here, 0 if it was created here. A stream that returns must not
    ///     reuse a directory that a checkpoint still refers to.
    Path of(long streamId, long epoch) {
        return base.resolve(Long.toUnsignedString(streamId) + (epoch == 0 ? "" : "-" + epoch));
    }

    /// Where a new stream has its files; there are none, and the directory is made with the first.
    Path fresh(long streamId, long epoch) {
        Path directory = of(streamId, epoch);
        try {
            delete(directory);
            return directory;
        } catch (IOException e) {
            throw new StorageException(
                    "cannot delete the directory of an earlier stream with the same name", directory, 0, e);
        }
    }

    void dropAfterCheckpoint(Path directory) {
        dropped.add(directory);
    }

    void onImage() {
        droppedAtImage.addAll(dropped);
        dropped = new ArrayList<>();
    }

    void onCheckpointDurable() {
        List<Path> gone = droppedAtImage;
        droppedAtImage = new ArrayList<>();
        if (!gone.isEmpty()) {
            deleter.execute(() -> gone.forEach(StreamDirectories::deleteQuietly));
        }
    }

    /// Removes the directories of streams that the restored state does not name.
    void keepOnly(Set<Path> kept) throws IOException {
        if (!Files.isDirectory(base)) {
            return;
        }
        List<Path> found;
        try (Stream<Path> entries = Files.list(base)) {
            found = entries.filter(Files::isDirectory).toList();
        }
        for (Path directory : found) {
            String name = directory.getFileName().toString();
            if (name.matches("\\d+(-\\d+)?") && !kept.contains(directory)) {
                delete(directory);
            }
        }
    }

    private static void deleteQuietly(Path directory) {
        try {
            delete(directory);
        } catch (IOException e) {
            LOG.warn("Failed to delete directory {} of a deleted stream; will retry at the next start", directory, e);
        }
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
