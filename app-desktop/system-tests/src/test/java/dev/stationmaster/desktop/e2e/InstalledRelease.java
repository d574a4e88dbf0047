package dev.stationmaster.desktop.e2e;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The JARs of a built checkout, installed at a fixed path.
final class InstalledRelease {
    enum Layout {
        /// All JARs are in one directory.
        PACKAGE,
        /// The libraries stay in Maven's local repository.
        CHECKOUT
    }

    private final Path directory;
    private final Layout layout;
    private final List<Path> classPath = new ArrayList<>();

    InstalledRelease(Path directory, Layout layout) {
        this.layout = layout;
        this.directory = directory;
    }

    /// Replaces the installed files, as a package manager does under running processes.
    void install(Path checkout) throws IOException {
        for (Path jar : classPath) {
            if (jar.startsWith(directory)) {
                Files.delete(jar);
            }
        }
        classPath.clear();
        Files.createDirectories(directory);
        List<String> arguments = Files.readAllLines(checkout.resolve("target/run.args"));
        String entries = arguments.get(arguments.indexOf("-cp") + 1).replace("\"", "");
        for (String entry : entries.split(File.pathSeparator, -1)) {
            Path name = Path.of(entry).getFileName();
            // The list has absolute paths, and the checkout may have been copied since its build.
            Path own = checkout.resolve("target/run").resolve(name);
            Path jar = Files.exists(own) ? own : Path.of(entry);
            boolean isCopied = layout == Layout.PACKAGE || jar.equals(own);
            classPath.add(isCopied ? Files.copy(jar, directory.resolve(name)) : jar);
        }
    }

    /// The `stationmaster` command of what is installed now.
    List<String> launcher() {
        return Product.interruptible(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + Product.root().resolve("jpackage/options.txt"),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "dev.stationmaster.desktop.boot.Launcher"));
    }
}
