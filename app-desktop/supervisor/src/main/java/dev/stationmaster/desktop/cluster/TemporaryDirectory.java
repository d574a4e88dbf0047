package dev.stationmaster.desktop.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data directory of a temporary cluster. Its supervisor holds a lock on a marker file in it, so a directory whose
/// marker can be locked is abandoned. The marker has the directory's name, which tells it from a copy that a user
/// saved.
public final class TemporaryDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(TemporaryDirectory.class);

    /// Short, so that the control socket's path fits below the temporary directory of macOS.
    private static final String PREFIX = "stationmaster-tmp-";

    private static final String MARKER = "temporary.lock";

    /// A directory without a complete marker is being created, unless it is this old.
    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(1);

    /// Windows releases the files of a process a moment after its exit, and virus scanners open them too.
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(5);

    /// The directories that this process has created.
    private static final Set<Path> CREATED = ConcurrentHashMap.newKeySet();

    private final DataDirectory data;
    private final OwnedDirectory owned;
    private final FileChannel marker;

    private TemporaryDirectory(OwnedDirectory owned, FileChannel marker) {
        this.data = new DataDirectory(owned.path());
        this.owned = owned;
        this.marker = marker;
    }

    /// Names a new directory in `TMPDIR`, or in the system's temporary directory, without creating it.
    ///
    /// @throws ClusterException if `TMPDIR` is not a usable path
    public static DataDirectory choose(Map<String, String> environment) {
        try {
            Path parent = Variables.path(environment, "TMPDIR")
                    .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir")));
            return new DataDirectory(parent.resolve(PREFIX + ClusterIdentity.randomHex(5)));
        } catch (InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        }
    }

    /// False in any other process than its supervisor: an ordinary cluster may be started on what was left or copied.
    static boolean isTemporary(DataDirectory data) {
        return CREATED.contains(data.root());
    }

    /// @throws ClusterException if the directory exists: what this process did not create, it must not delete
    static TemporaryDirectory create(DataDirectory data) {
        CodePage.requireUsable(data.root());
        try {
            OwnedDirectory owned = OwnedDirectory.create(data.root());
            OwnerOnly.maybeRestrict(data.root());
            FileChannel marker =
                    FileChannel.open(markerFile(data), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            marker.lock();
            marker.write(nameOf(data));
            CREATED.add(data.root());
            return new TemporaryDirectory(owned, marker);
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-DATA",
                    "cannot create a temporary directory in " + data.root().getParent() + ": "
                            + DataDirectory.reason(cause) + "; set TMPDIR to a writable directory");
        }
    }

    /// Removes the abandoned directories beside `own` that belong to the same user, with their processes.
    static void removeAbandonedSiblings(DataDirectory own) {
        siblings(own).forEach(TemporaryDirectory::removeIfAbandoned);
    }

    /// The directories beside `own` that have our prefix and belong to the same user.
    static List<DataDirectory> siblings(DataDirectory own) {
        List<DataDirectory> found = new ArrayList<>();
        try (DirectoryStream<Path> siblings =
                Files.newDirectoryStream(own.root().getParent(), PREFIX + "*")) {
            UserPrincipal user = Files.getOwner(own.root());
            for (Path sibling : siblings) {
                if (!sibling.equals(own.root()) && isDirectoryOf(user, sibling)) {
                    found.add(new DataDirectory(sibling));
                }
            }
        } catch (IOException cause) {
            LOG.debug("Failed to list the directories of other temporary clusters", cause);
        }
        return found;
    }

    /// Whether [#choose] can have named it.
    static boolean hasTemporaryName(DataDirectory data) {
        return String.valueOf(data.root().getFileName()).matches(PREFIX + "[0-9a-f]{10}");
    }

    /// Whether it is the directory of a temporary cluster that has ended.
    public static boolean isRemoved(DataDirectory data) {
        return hasTemporaryName(data) && Files.notExists(data.root());
    }

    /// Whether its supervisor runs. Not for that process; see [#removeIfAbandoned].
    static boolean isInUse(DataDirectory data) {
        try (FileChannel marker = FileChannel.open(markerFile(data), StandardOpenOption.WRITE)) {
            return marker.tryLock() == null;
        } catch (OverlappingFileLockException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isDirectoryOf(UserPrincipal user, Path path) {
        try {
            return Files.isDirectory(path, NOFOLLOW_LINKS)
                    && Files.getOwner(path, NOFOLLOW_LINKS).equals(user);
        } catch (IOException _) {
            return false;
        }
    }

    /// Not for the process that owns the directory: closing a second channel would release its lock.
    static void removeIfAbandoned(DataDirectory data) {
        try {
            if (!Files.exists(markerFile(data))) {
                if (isOld(data.root())) {
                    // Fails unless the directory is empty.
                    Files.delete(data.root());
                }
                return;
            }
            try (FileChannel marker =
                    FileChannel.open(markerFile(data), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                if (marker.tryLock() != null && (marker.size() > 0 ? isOriginal(data, marker) : isOld(data.root()))) {
                    requireNoSupervisor(data);
                    OwnedDirectory.find(data.root(), DirectoryKind.TEMPORARY)
                            .ifPresent(owned -> new TemporaryDirectory(owned, marker).remove());
                }
            }
        } catch (IOException | OverlappingFileLockException | ClusterException cause) {
            LOG.debug("{} is in use or already removed", data, cause);
        }
    }

    private static boolean isOriginal(DataDirectory data, FileChannel marker) throws IOException {
        ByteBuffer name = nameOf(data);
        ByteBuffer stored = ByteBuffer.allocate(name.remaining() + 1);
        marker.read(stored);
        return stored.flip().equals(name);
    }

    private static ByteBuffer nameOf(DataDirectory data) {
        return StandardCharsets.UTF_8.encode(String.valueOf(data.root().getFileName()));
    }

    /// A user may have started an ordinary cluster on an abandoned directory, to look at its data.
    private static void requireNoSupervisor(DataDirectory data) {
        if (Files.exists(data.lockFile())) {
            DataLock.take(data).close();
        }
    }

    private static boolean isOld(Path directory) throws IOException {
        return Files.getLastModifiedTime(directory)
                .toInstant()
                .isBefore(Instant.now().minus(CREATION_TIMEOUT));
    }

    /// Ends the processes that still use the directory, and deletes it.
    void remove() {
        new StrayProcesses(data).discard();
        // Windows identifies processes only by the pid files.
        LeftOvers.end(data, Programs.STANDARD);
        EmbeddedDatabase.releaseSharedMemory(data.postgres());
        SupervisorFile.read(data)
                .filter(file -> !file.isCopiedTo(data))
                .ifPresent(file -> SocketPlace.release(Path.of(file.socket())));
        long deadline = System.nanoTime() + DELETE_TIMEOUT.toNanos();
        while (true) {
            try {
                delete();
                return;
            } catch (IOException cause) {
                if (System.nanoTime() > deadline) {
                    LOG.warn("Failed to delete {}; the next temporary cluster will retry: {}", data, cause.toString());
                    return;
                }
                Supervisor.pause();
            }
        }
    }

    /// The marker is deleted last, so that an interrupted deletion can be completed by another process.
    private void delete() throws IOException {
        owned.delete(path -> {
            if (!path.equals(markerFile(data)) && !path.equals(data.root())) {
                Files.deleteIfExists(path);
            }
        });
        Files.deleteIfExists(markerFile(data));
        marker.close();
        Files.deleteIfExists(data.root());
    }

    private static Path markerFile(DataDirectory data) {
        return data.root().resolve(MARKER);
    }
}
