package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// Only a living supervisor or service holds it; the operating system releases it with the process.
final class DataLock implements AutoCloseable {
    private final FileChannel channel;

    private DataLock(FileChannel channel) {
        this.channel = channel;
    }

    /// @throws ClusterException when another supervisor uses the directory
    static DataLock take(DataDirectory data) {
        try {
            FileChannel channel =
                    FileChannel.open(data.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                channel.close();
                String holder = SupervisorFile.read(data)
                        .map(file -> " by the supervisor with pid " + file.pid())
                        .orElse("");
                throw new ClusterException(
                        "SM-DATA-IN-USE",
                        ClusterException.DATA_IN_USE,
                        "the data directory " + data + " is in use" + holder
                                + "; stop it with `stationmaster down --data DIR`, or use another directory");
            }
            return new DataLock(channel);
        } catch (IOException cause) {
            throw new ClusterException(
                    "SM-DATA",
                    ClusterException.FAILED,
                    "failed to lock " + data + ": " + DataDirectory.reason(cause),
                    cause);
        }
    }

    /// Claims and locks the directory of a node or gateway that runs without a supervisor.
    static DataLock takeForService(Path directory, DirectoryKind kind) {
        try {
            OwnedDirectory.claim(directory, kind);
        } catch (IOException cause) {
            throw DataDirectory.unusable(directory, cause);
        }
        try {
            FileChannel channel =
                    FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                channel.close();
                throw new ClusterException(
                        "SM-DATA-IN-USE",
                        ClusterException.DATA_IN_USE,
                        "the data directory " + directory + " is in use by another process");
            }
            return new DataLock(channel);
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-DATA", "failed to lock " + directory + ": " + DataDirectory.reason(cause));
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException held) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException cause) {
            throw new java.io.UncheckedIOException(cause);
        }
    }
}
