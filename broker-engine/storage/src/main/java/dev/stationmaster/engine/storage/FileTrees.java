package dev.stationmaster.engine.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Operations on directory trees whose files may be deleted meanwhile.
public final class FileTrees {
    private FileTrees() {}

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
