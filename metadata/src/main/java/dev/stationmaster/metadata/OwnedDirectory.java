package dev.stationmaster.metadata;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A directory that Stationmaster has created or claimed, and the only way to delete a tree. Immutable.
///
/// A claimed directory may be shared with the user: only the entries that its [DirectoryKind] names are ours.
/// Everything below those, and in a created directory, is ours. Deletion removes a symbolic link, not its target.
public final class OwnedDirectory {
    /// A mounted volume has it, and only root can read it.
    private static final String LOST_AND_FOUND = "lost+found";

    private final Path path;

    /// Empty if all entries are ours.
    private final List<String> names;

    private final @Nullable OwnedDirectory parent;

    /// Deletes a file or an empty directory.
    @FunctionalInterface
    public interface Deleter {
        void delete(Path path) throws IOException;
    }

    OwnedDirectory(Path path, List<String> names, @Nullable OwnedDirectory parent) {
        this.path = path;
        this.names = names;
        this.parent = parent;
    }

    private static OwnedDirectory of(Path path, DirectoryKind kind) {
        List<String> names = kind.names().isEmpty()
                ? List.of()
                : Stream.concat(kind.names().stream(), Stream.of(kind.marker())).toList();
        return new OwnedDirectory(path, names, null);
    }

    /// Creates a directory whose parent exists.
    ///
    /// @throws FileAlreadyExistsException if it exists
    public static OwnedDirectory create(Path path) throws IOException {
        return new OwnedDirectory(Files.createDirectory(path), List.of(), null);
    }

    /// Creates a directory with a random name in the system's temporary directory.
    public static OwnedDirectory createTemporary(String prefix) throws IOException {
        return new OwnedDirectory(Files.createTempDirectory(prefix), List.of(), null);
    }

    /// Returns a directory that is already ours, or creates and marks it. Call this before any other write.
    ///
    /// @throws ForeignEntriesException as [#requireClaimable] does; nothing is written then
    public static OwnedDirectory claim(Path path, DirectoryKind kind) throws IOException {
        if (belongsToParent(path, kind) || Files.isRegularFile(path.resolve(kind.marker()))) {
            return of(path, kind);
        }
        requireClaimable(path, kind);
        DurableFiles.createDirectories(path);
        Path marker = path.resolve(kind.marker());
        try {
            Files.createFile(marker);
            DurableFiles.syncName(marker);
        } catch (IOException e) {
            // Another process was faster, or the directory of an earlier release is on a full disk.
            if (!kind.identifies(path)) {
                throw e;
            }
        }
        return of(path, kind);
    }

    /// Returns the directory if it is already ours. Writes nothing.
    public static Optional<OwnedDirectory> find(Path path, DirectoryKind kind) throws IOException {
        return belongsToParent(path, kind) || kind.identifies(path) ? Optional.of(of(path, kind)) : Optional.empty();
    }

    /// Writes nothing. An empty directory, such as a mount point, and an empty lock file are no obstacle.
    ///
    /// @throws ForeignEntriesException if the directory is not yet ours and has an entry under one of our names
    public static void requireClaimable(Path path, DirectoryKind kind) throws IOException {
        List<String> taken = new ArrayList<>();
        // Looking each name up, unlike comparing it, also works on a file system that ignores case.
        for (Path entry : of(path, kind).entries()) {
            if (!isVacant(entry)) {
                taken.add(String.valueOf(entry.getFileName()));
            }
        }
        // Checked last, because another process may claim and fill the directory meanwhile.
        if (!taken.isEmpty() && find(path, kind).isEmpty()) {
            throw new ForeignEntriesException(path, taken);
        }
    }

    private static boolean isVacant(Path entry) {
        try {
            return Files.isDirectory(entry)
                    ? list(entry).isEmpty()
                    : entry.endsWith("lock") && Files.isRegularFile(entry, NOFOLLOW_LINKS) && Files.size(entry) == 0;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// The directories of a cluster's nodes and database, and of a bare broker's accounts, need no marker.
    private static boolean belongsToParent(Path path, DirectoryKind kind) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null) {
            return false;
        }
        if (kind == DirectoryKind.NODE && parent.endsWith("accounts")) {
            return kind.identifies(parent.resolveSibling("."));
        }
        String name = String.valueOf(path.getFileName());
        boolean isOfKind = (kind == DirectoryKind.NODE && name.startsWith("node-"))
                || (kind == DirectoryKind.POSTGRES && name.startsWith("postgres"));
        return isOfKind && DirectoryKind.CLUSTER.names().contains(name) && DirectoryKind.CLUSTER.identifies(parent);
    }

    public Path path() {
        return path;
    }

    /// An entry of this directory, which need not exist.
    ///
    /// @throws IllegalArgumentException if `name` is a path, or is not ours
    public OwnedDirectory resolve(String name) {
        Path entry = path.resolve(name);
        boolean isName = name.equals(String.valueOf(entry.getFileName())) && !name.matches("\\.{0,2}");
        if (!isName || !(names.isEmpty() || names.contains(name))) {
            throw new IllegalArgumentException("'" + name + "' is not an entry that Stationmaster owns in " + path);
        }
        return new OwnedDirectory(entry, List.of(), this);
    }

    /// The entry beside this one that has its name with a suffix.
    ///
    /// @throws IllegalArgumentException if that entry is not ours
    public OwnedDirectory sibling(String suffix) {
        if (parent == null) {
            throw new IllegalArgumentException("Stationmaster does not own the parent of " + path);
        }
        return parent.resolve(path.getFileName() + suffix);
    }

    /// Our entries that exist, in the order of deletion.
    public List<Path> entries() throws IOException {
        if (names.isEmpty()) {
            return Files.isDirectory(path) ? list(path) : List.of();
        }
        return names.stream()
                .map(path::resolve)
                .filter(entry -> Files.exists(entry, NOFOLLOW_LINKS))
                .toList();
    }

    /// Deletes the directory with its content, if it exists. Of a shared directory, only our entries are deleted.
    public void delete() throws IOException {
        delete(Files::deleteIfExists);
    }

    /// As [#delete()], by calling `deleter` for each path of [#tree].
    public void delete(Deleter deleter) throws IOException {
        for (Path each : tree()) {
            deleter.delete(each);
        }
    }

    /// All files and directories that are ours, each directory after its content. Files may be deleted meanwhile.
    public List<Path> tree() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path root : names.isEmpty() ? List.of(path) : entries()) {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    found.add(file);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    return failure instanceof NoSuchFileException
                            ? FileVisitResult.CONTINUE
                            : super.visitFileFailed(file, failure);
                }

                @Override
                public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
                        throws IOException {
                    found.add(directory);
                    return super.postVisitDirectory(directory, failure);
                }
            });
        }
        return found;
    }

    /// Whether a directory has no entries, apart from what a mounted volume starts with.
    public static boolean isEmpty(Path directory) throws IOException {
        return list(directory).isEmpty();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !entry.endsWith(LOST_AND_FOUND))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
