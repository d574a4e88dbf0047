package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps other users out of files and directories, by POSIX permissions or by a Windows access control list.
public final class OwnerOnly {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerOnly.class);
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    /// Who can use a file.
    public enum Access {
        OWNER,
        OTHERS,
        /// The file system has no access control, or does not report it.
        UNKNOWN
    }

    private OwnerOnly() {}

    /// Creates an empty file, which must not exist, as by [#maybeRestrict].
    public static void create(Path file) throws IOException {
        if (isPosix(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
        } else {
            maybeRestrict(Files.createFile(file));
        }
    }

    /// Creates a file that is private from its first byte on.
    public static void write(Path file, String text) throws IOException {
        create(file);
        Files.writeString(file, text);
    }

    /// As [#restrict], but only warns if the file system refuses, as FAT and some network drives do.
    public static void maybeRestrict(Path path) {
        try {
            restrict(path);
        } catch (IOException e) {
            if (!WARNED.getAndSet(true)) {
                LOG.warn("Cannot restrict access to {}, so other users may be able to read it: {}", path, e.toString());
            }
        }
    }

    /// Restricts a file, or a directory with its present and future content.
    public static void restrict(Path path) throws IOException {
        if (isPosix(path)) {
            Files.setPosixFilePermissions(path, Files.isDirectory(path) ? DIRECTORY : FILE);
        } else {
            PrivateAcl.of(path).restrictTree(path);
        }
    }

    public static Access access(Path path) throws IOException {
        if (isPosix(path)) {
            return DIRECTORY.containsAll(Files.getPosixFilePermissions(path)) ? Access.OWNER : Access.OTHERS;
        }
        try {
            return PrivateAcl.of(path).admitsOthers(PrivateAcl.view(path).getAcl()) ? Access.OTHERS : Access.OWNER;
        } catch (IOException _) {
            return Access.UNKNOWN;
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
