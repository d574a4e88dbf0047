package dev.stationmaster.testing;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/// The files of this repository. The working directory of a test differs between Maven, IDEs and `./verify`.
public final class Checkout {
    private static final Path ROOT = findRoot();

    private Checkout() {}

    public static Path root() {
        return ROOT;
    }

    /// Resolves a path against the root. If it is a literal, `./verify --changed` runs the test when the file changes.
    public static Path path(String relative) {
        return ROOT.resolve(relative);
    }

    /// The application's main Java sources in all modules below a top-level directory.
    public static List<Path> mainSources(String directory) throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(path(directory), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                boolean isExcluded =
                        path.endsWith("target") || path.endsWith("src/test") || path.endsWith("app-desktop/junit");
                return isExcluded ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                if (path.toString().endsWith(".java")) {
                    sources.add(path);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        if (sources.isEmpty()) {
            throw new IllegalArgumentException("No Java sources below " + path(directory));
        }
        return sources;
    }

    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve(".mvn/toolchain.sh"))) {
                return directory;
            }
        }
        throw new IllegalStateException("The working directory is not inside a checkout: " + start);
    }
}
