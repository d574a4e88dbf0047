package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.metadata.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directories `diverged/GROUP.N` of a node, which hold the files that a replica had before its divergence was
/// repaired. They may be the only copy of acknowledged messages, so only the user deletes them. Thread-safe.
final class DivergedCopies {
    private static final Logger LOG = LoggerFactory.getLogger(DivergedCopies.class);

    /// A replica that diverges again and again must not fill the disk.
    private static final int COPIES_MAX = 3;

    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupId group;
    private final Path root;
    private final Path replicaDirectory;
    private final ReplicaHealth health;

    /// Confined to the caller of [#turn].
    private long refreshedNanos = System.nanoTime();

    DivergedCopies(GroupId group, Path nodeDirectory, Path replicaDirectory, ReplicaHealth health) {
        this.group = group;
        this.root = nodeDirectory.toAbsolutePath().resolve("diverged");
        this.replicaDirectory = replicaDirectory;
        this.health = health;
    }

    /// @throws IOException if the limit of copies is reached
    Path nextDirectory() throws IOException {
        return directories()
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow(() -> new IOException(root + " already holds the limit of " + COPIES_MAX
                        + " diverged copies of group " + group + "; move or delete one"));
    }

    /// Moves the files of the closed replica aside. After a crash here, it starts like one that has lost its files.
    void keep() throws IOException {
        if (!Files.exists(replicaDirectory)) {
            return;
        }
        Path target = nextDirectory();
        Files.createDirectories(root);
        new FlushTarget(root.resolveSibling(".")).flush();
        FileReplacement.move(replicaDirectory, target);
        new FlushTarget(root).flush();
        LOG.warn(
                "[group {}] Moved the files of the diverged replica to {}. They may hold acknowledged data that the"
                        + " other replicas lack, and are never deleted automatically",
                group,
                target);
        refresh();
    }

    /// Notices copies that the user has deleted. Does not block.
    void turn(long nowNanos) {
        if (nowNanos - refreshedNanos >= REFRESH_NANOS) {
            refreshedNanos = nowNanos;
            if (!health.status().divergedCopies().isEmpty()) {
                Thread.startVirtualThread(this::refresh);
            }
        }
    }

    synchronized void refresh() {
        health.setDivergedCopies(
                directories().filter(Files::exists).map(Path::toString).toList());
    }

    private Stream<Path> directories() {
        return IntStream.rangeClosed(1, COPIES_MAX).mapToObj(number -> root.resolve(group.name() + "." + number));
    }
}
