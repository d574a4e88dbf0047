package dev.stationmaster.engine.replication.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/// Fingerprints of where and when Raft files were written. A needless mismatch only makes a replica wait for the
/// other members before it votes.
final class Provenance {
    static final long UNKNOWN = 0;

    private static final long BOOT = readBoot();

    private Provenance() {}

    /// Identifies this boot of the operating system; [#UNKNOWN] except on Linux.
    static long ofBoot() {
        return BOOT;
    }

    private static long readBoot() {
        try {
            return fingerprint(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")));
        } catch (IOException _) {
            return UNKNOWN;
        }
    }

    /// Changes when the files are replaced by copies, because a copy keeps neither the inode nor its change
    /// time. It survives renaming their directory, and also rolling back the whole file system. It needlessly
    /// changes with their owner or mode, so it counts only where a [Sentinel] is unknown. Release 0.4.0 knows
    /// nothing else.
    ///
    /// @param overwritten a file that is only ever written in place
    /// @param constant a file that is never written
    static long ofFiles(Path overwritten, Path constant) throws IOException {
        boolean unix = constant.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return fingerprint(Files.getAttribute(overwritten, unix ? "unix:ino" : "creationTime") + " "
                    + Files.getAttribute(constant, unix ? "unix:ctime" : "creationTime"));
        } catch (NoSuchFileException _) {
            return UNKNOWN;
        }
    }

    static long fingerprint(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits();
    }
}
