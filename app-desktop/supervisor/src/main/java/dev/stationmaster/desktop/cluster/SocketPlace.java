package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where a Unix-domain socket can be: the kernel's `sun_path` holds 108 bytes on Linux, 104 on macOS.
public final class SocketPlace {
    private static final int PATH_BYTES_MAX = 100;

    private static final String DIRECTORY_PREFIX = "stationmaster-";
    private static final String SHORT_NAME = "s";

    private SocketPlace() {}

    /// A free path in the folder, or where that is too long in a new one of our own among the temporary ones.
    public static Path in(Path folder, String name) throws IOException {
        Path path = folder.resolve(name);
        if (path.toString().getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            return Files.createTempDirectory(DIRECTORY_PREFIX).resolve(SHORT_NAME);
        }
        Files.deleteIfExists(path);
        return path;
    }

    /// Deletes the directory that [#in] created for a socket, if it did.
    static void release(Path socket) {
        Path directory = socket.getParent();
        if (directory != null
                && socket.endsWith(SHORT_NAME)
                && String.valueOf(directory.getFileName()).startsWith(DIRECTORY_PREFIX)) {
            socket.toFile().delete();
            directory.toFile().delete();
        }
    }
}
