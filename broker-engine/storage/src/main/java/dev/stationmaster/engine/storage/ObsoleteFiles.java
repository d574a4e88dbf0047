package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes files that are no longer needed. On Windows that fails while another program, such as a virus scanner, has
/// one open. A failure is logged once and retried in the background; the caller continues. Thread-safe.
///
/// Retries are not stored: the owner of a directory finds its leftovers again at the next start. Code that puts live
/// data at a path that may have been deleted through this class must [#reclaim] it first.
public final class ObsoleteFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ObsoleteFiles.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /// Held during each retry, so that none is in progress once a path has been reclaimed.
    private static final Object LOCK = new Object();

    private static final Set<Path> PENDING = ConcurrentHashMap.newKeySet();

    /// Guarded by [#LOCK].
    private static boolean retrying;

    private ObsoleteFiles() {}

    /// Deletes a file or an empty directory, if it exists.
    public static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            defer(path, e);
        }
    }

    /// Deletes a directory with its present content, if it exists.
    public static void deleteTree(OwnedDirectory directory) {
        try {
            directory.delete(ObsoleteFiles::delete);
        } catch (IOException e) {
            defer(directory.path(), e);
        }
    }

    /// Cancels the retries for a path, for everything in it and for the directories that contain it.
    public static void reclaim(Path path) {
        if (!PENDING.isEmpty()) {
            Path live = key(path);
            synchronized (LOCK) {
                PENDING.removeIf(pending -> isWithin(pending, live) || isWithin(live, pending));
            }
        }
    }

    /// Whether the path, or something in it, has yet to be deleted.
    public static boolean isPending(Path path) {
        Path root = key(path);
        return PENDING.stream().anyMatch(pending -> isWithin(pending, root));
    }

    private static void defer(Path path, IOException failure) {
        if (!path.getFileSystem().isOpen()) {
            return;
        }
        synchronized (LOCK) {
            if (!isPending(path)) {
                LOG.warn(
                        "Cannot delete {}, which is no longer needed; will retry until it works: {}",
                        path,
                        failure.toString());
            }
            PENDING.add(key(path));
            // A simulated file system is confined to the thread of its test.
            if (!retrying && path.getFileSystem().equals(FileSystems.getDefault())) {
                retrying = true;
                Thread.ofVirtual().name("obsolete files").start(ObsoleteFiles::retryWhilePending);
            }
        }
    }

    private static void retryWhilePending() {
        while (true) {
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            retry(FileSystems.getDefault());
            synchronized (LOCK) {
                if (pendingIn(FileSystems.getDefault()).isEmpty()) {
                    retrying = false;
                    return;
                }
            }
        }
    }

    static void retry(FileSystem fileSystem) {
        for (Path path : pendingIn(fileSystem)) {
            synchronized (LOCK) {
                if (PENDING.contains(path) && tryDelete(path)) {
                    PENDING.remove(path);
                }
            }
        }
    }

    private static boolean tryDelete(Path path) {
        try {
            Files.deleteIfExists(path);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Each directory after its content.
    private static List<Path> pendingIn(FileSystem fileSystem) {
        return PENDING.stream()
                .filter(path -> path.getFileSystem().equals(fileSystem))
                .sorted(Comparator.comparingInt(Path::getNameCount).reversed())
                .toList();
    }

    private static boolean isWithin(Path path, Path directory) {
        return path.getFileSystem().equals(directory.getFileSystem()) && path.startsWith(directory);
    }

    private static Path key(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
