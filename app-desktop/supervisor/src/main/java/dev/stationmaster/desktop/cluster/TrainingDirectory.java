package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The directory `training` beside the product's JARs: the log of [Training], and the work that a canceled one leaves
/// for the next.
record TrainingDirectory(List<Path> classPath) {
    Path root() {
        return classPath.getFirst().resolveSibling("training");
    }

    Path log() {
        return root().resolve("training.log");
    }

    /// Incomplete files, which each training deletes first.
    Path scratch() {
        return root().resolve("scratch");
    }

    /// Where a JVM writes what it has loaded, when it exits.
    Path recordingInProgress(StartupCache cache) {
        return scratch().resolve(cache + ".aotconf");
    }

    Path recording(StartupCache cache) {
        return root().resolve(cache + ".aotconf");
    }

    /// The caches that are missing or invalid. A JVM rejects those of another JDK.
    List<StartupCache> missing() {
        boolean isSameBuild = isSameBuild();
        return Stream.of(StartupCache.values())
                .filter(cache -> !isSameBuild || !cache.isCurrent(classPath))
                .toList();
    }

    /// Deletes what is incomplete, or belongs to another build or JDK.
    void clean() throws IOException {
        deleteScratch();
        Files.createDirectories(scratch());
        if (!isSameBuild()) {
            for (StartupCache cache : StartupCache.values()) {
                Files.deleteIfExists(cache.file(classPath));
                Files.deleteIfExists(recording(cache));
            }
            Files.writeString(buildFile(), describeBuild());
        }
    }

    void deleteScratch() throws IOException {
        HeldRelease.delete(OwnedDirectory.claim(root(), DirectoryKind.TRAINING).resolve("scratch"));
    }

    private boolean isSameBuild() {
        try {
            return Files.readString(buildFile()).equals(describeBuild());
        } catch (IOException _) {
            return false;
        }
    }

    private Path buildFile() {
        return root().resolve("build.txt");
    }

    private String describeBuild() throws IOException {
        return System.getProperty("java.home") + " " + Runtime.version() + " " + StartupCache.buildTime(classPath);
    }
}
