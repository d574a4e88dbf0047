package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.Release;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The place that this process was started from, and what is there now: an upgrade replaces its files. Immutable.
final class Installation {
    private final List<Path> startedWith;

    /// The entry of the class path that says which release it is.
    private final Path label;

    Installation(String classPath) {
        startedWith =
                Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
        label = startedWith.stream()
                .filter(entry -> releaseIn(entry).isPresent())
                .findFirst()
                .orElse(startedWith.getFirst());
    }

    static Installation ofThisProcess() {
        return new Installation(System.getProperty("java.class.path"));
    }

    /// Empty when the program was removed.
    Optional<Release> release() {
        return releaseIn(label);
    }

    /// A package has all its JARs in one folder, where a later release may have more or fewer. The order is kept,
    /// since an archive of classes fits only one. A checkout lists its current JARs in the manifest of the first.
    List<Path> classPath() {
        Path folder = label.getParent();
        Stream<Path> entries = startedWith.stream().filter(Files::exists);
        if (folder == null || !startedWith.stream().allMatch(entry -> folder.equals(entry.getParent()))) {
            return manifestClassPath(startedWith.getFirst()).orElseGet(entries::toList);
        }
        try (Stream<Path> files = Files.list(folder)) {
            return Stream.concat(
                            entries,
                            files.filter(file -> file.toString().endsWith(".jar"))
                                    .sorted())
                    .distinct()
                    .toList();
        } catch (IOException cause) {
            throw unusable(DataDirectory.reason(cause));
        }
    }

    private static Optional<List<Path>> manifestClassPath(Path mainJar) {
        if (!Files.isRegularFile(mainJar)) {
            return Optional.empty();
        }
        try (JarFile jar = new JarFile(mainJar.toFile())) {
            Manifest manifest = jar.getManifest();
            String urls = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            if (urls == null) {
                return Optional.empty();
            }
            List<Path> entries = new ArrayList<>(List.of(mainJar));
            for (String url : urls.strip().split(" +")) {
                entries.add(Path.of(mainJar.toUri().resolve(url)));
            }
            return Optional.of(entries);
        } catch (IOException | IllegalArgumentException cause) {
            throw unusable("cannot read the manifest of " + mainJar + " (" + cause.getMessage() + ")");
        }
    }

    /// Takes hold of what is installed now.
    ///
    /// @param refuge a folder for copies, made when they are needed
    HeldRelease hold(OwnedDirectory refuge) {
        try {
            return new HeldRelease(
                    release().orElseThrow(() -> unusable(label + " is missing or damaged")), classPath(), refuge);
        } catch (IOException cause) {
            throw unusable(DataDirectory.reason(cause));
        }
    }

    private static ClusterException unusable(String why) {
        return ClusterException.failed(
                "SM-INSTALLATION", "the installation is broken: " + why + "; reinstall Stationmaster");
    }

    /// Past the class loader, which goes on reading the files that it opened at the start.
    private static Optional<Release> releaseIn(Path entry) {
        try {
            if (Files.isDirectory(entry)) {
                try (InputStream in = Files.newInputStream(entry.resolve(Release.RESOURCE))) {
                    return Optional.of(Release.read(in));
                }
            }
            try (ZipFile jar = new ZipFile(entry.toFile())) {
                ZipEntry resource = jar.getEntry(Release.RESOURCE);
                return resource == null ? Optional.empty() : Optional.of(Release.read(jar.getInputStream(resource)));
            }
        } catch (IOException none) {
            return Optional.empty();
        }
    }
}
