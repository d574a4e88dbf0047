package dev.stationmaster.engine.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Operations on directory trees whose files may be deleted meanwhile.
public final class FileTrees {
    private FileTrees() {}

    /// Deletes a directory with all that is in it, if it exists.
    public static void delete(Path directory) throws IOException {
        for (Path path : childrenFirst(directory)) {
            Files.deleteIfExists(path);
        }
    }

    /// All files and directories of a tree, each directory after its content. Empty if there is no such tree.
    static List<Path> childrenFirst(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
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
        return found;
    }

    /// Creates a hard link, or a copy on a file system without hard links.
    ///
    /// @return false if the file does not exist
    static boolean link(Path link, Path file) throws IOException {
        Files.createDirectories(link.resolveSibling(".").normalize());
        try {
            try {
                Files.createLink(link, file);
            } catch (UnsupportedOperationException | FileSystemException _) {
                Files.copy(file, link);
            }
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    static Path sibling(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
