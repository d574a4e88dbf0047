package dev.stationmaster.desktop.system;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the program that opens the console: beside the runtime of a package, or at the root of a checkout.
final class LauncherPath {
    private LauncherPath() {}

    static Optional<Path> ofThisProcess() {
        String firstEntry = System.getProperty("java.class.path", "").split(File.pathSeparator, -1)[0];
        return find(
                OperatingSystem.current(),
                Path.of(System.getProperty("java.home", "")),
                Path.of(firstEntry).toAbsolutePath());
    }

    static Optional<Path> find(OperatingSystem system, Path runtime, Path classes) {
        String packaged = switch (system) {
            case WINDOWS -> "../Stationmaster Console.exe";
            case MACOS -> "../../../MacOS/Stationmaster";
            case LINUX -> "../../bin/stationmaster";
        };
        String script = system == OperatingSystem.WINDOWS ? "stationmaster.cmd" : "stationmaster";
        // The checkout comes first: beside a JDK in /usr/lib may be the launcher of another installation.
        Stream<Path> checkouts = Stream.iterate(classes, Objects::nonNull, Path::getParent)
                .filter(directory -> Files.isDirectory(directory.resolve(".mvn")))
                .filter(directory -> !runtime.startsWith(directory))
                .map(directory -> directory.resolve(script));
        return Stream.concat(checkouts, Stream.of(runtime.resolve(packaged).normalize()))
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
