package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.StorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An empty file that a replica replaces as its state advances, and whose identity its [HighWaterMark] records.
///
/// An older mark names a file that no longer exists. No restore brings that file back, not even one that overwrites in
/// place: Linux cannot set a birth time, and APFS does not reuse an inode number. A change of owner, mode, links or
/// extended attributes keeps the identity.
final class Sentinel {
    static final String FILE = "sentinel";

    private static final Logger LOG = LoggerFactory.getLogger(Sentinel.class);

    private final Path directory;
    private final Path path;

    Sentinel(Path groupDirectory) {
        this.directory = groupDirectory;
        this.path = groupDirectory.resolve(FILE);
    }

    /// Java reports no inode numbers on Windows.
    boolean isSupported() {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /// Includes the inode of the mark. [Provenance#UNKNOWN] if a file is missing or there are no birth times.
    long identity() throws IOException {
        if (!isSupported()) {
            return Provenance.UNKNOWN;
        }
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            FileTime birth = attributes.creationTime();
            FileTime modified = attributes.lastModifiedTime();
            // For a missing birth time, Java returns the modification time, and some file systems the epoch.
            if (birth.equals(modified) || birth.toMillis() <= 0) {
                return Provenance.UNKNOWN;
            }
            return Provenance.fingerprint(Files.getAttribute(directory.resolve(HighWaterMark.FILE), "unix:ino") + " "
                    + Files.getAttribute(path, "unix:ino") + " " + birth + " " + modified);
        } catch (NoSuchFileException _) {
            return Provenance.UNKNOWN;
        }
    }

    /// Deleting the old file needs neither space nor a descriptor, so a shortage of either only leaves the identity
    /// unknown.
    ///
    /// @return the identity of the new file, which is durable
    long replace() throws IOException {
        Files.deleteIfExists(path);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            // Differs from the birth time. It is later, because macOS would lower the birth time to an earlier one.
            Instant modified = Files.getLastModifiedTime(path).toInstant().plusMillis(1);
            Files.setLastModifiedTime(path, FileTime.from(modified));
            file.getFD().sync();
            new FlushTarget(directory).flush();
        } catch (IOException | StorageException e) {
            LOG.debug("{} cannot be created; will retry at the next renewal: {}", path, e.toString());
            return Provenance.UNKNOWN;
        }
        return identity();
    }
}
