package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.storage.ObsoleteFiles;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/// Where the streams of a group have their files: one directory for each, and no name is used
/// twice. A deleted one goes when a checkpoint that does not name it is durable. Confined to the group loop.
final class StreamDirectories {

    private final OwnedDirectory base;
    private final Executor deleter;
    private List<Path> dropped = new ArrayList<>();
    private List<Path> droppedAtImage = new ArrayList<>();

    /// @param deleter deletes directories off the loop
    StreamDirectories(OwnedDirectory base, Executor deleter) {
        this.deleter = deleter;
        this.base = base;
    }

    /// @param epoch of the move that brought the stream here, 0 if it was created here. A stream that returns must not
    ///     reuse a directory that a checkpoint still refers to.
    Path of(long streamId, long epoch) {
        return base.path().resolve(Long.toUnsignedString(streamId) + (epoch == 0 ? "" : "-" + epoch));
    }

    /// Where a new stream has its files; there are none, and the directory is made with the first.
    Path fresh(long streamId, long epoch) {
        Path directory = of(streamId, epoch);
        delete(directory);
        return directory;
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
            deleter.execute(() -> gone.forEach(this::delete));
        }
    }

    /// Removes the directories of streams that the restored state does not name.
    void keepOnly(Set<Path> kept) throws IOException {
        if (!Files.isDirectory(base.path())) {
            return;
        }
        List<Path> found;
        try (Stream<Path> entries = Files.list(base.path())) {
            found = entries.filter(Files::isDirectory).toList();
        }
        for (Path directory : found) {
            String name = directory.getFileName().toString();
            if (name.matches("\\d+(-\\d+)?") && !kept.contains(directory)) {
                delete(directory);
            }
        }
    }

    private void delete(Path directory) {
        ObsoleteFiles.deleteTree(base.resolve(String.valueOf(directory.getFileName())));
    }
}
