package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A folder with a user's own files, and what they were when they were written.
final class UserFolder {
    private final Path root;
    private final Map<Path, String> written = new TreeMap<>();

    UserFolder(Path root) throws IOException {
        this.root = Files.createDirectories(root);
    }

    Path root() {
        return root;
    }

    UserFolder add(String... files) throws IOException {
        for (String name : files) {
            Path file = root.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "{\"mine\":\"" + name + "\"}\n");
            written.put(file, describe(file));
        }
        return this;
    }

    /// Other entries may have been added.
    void assertFilesUnchanged() {
        written.forEach(
                (file, before) -> assertThat(describe(file)).as("%s", file).isEqualTo(before));
    }

    /// Permissions, time and content of everything in it, directories included.
    Map<Path, String> snapshot() throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            paths.forEach(path -> all.put(path, describe(path)));
        }
        return all;
    }

    private static String describe(Path path) {
        try {
            return Files.notExists(path)
                    ? "deleted"
                    : Files.getPosixFilePermissions(path) + " " + Files.getLastModifiedTime(path) + " "
                            + (Files.isDirectory(path) ? "" : Files.readString(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
