package dev.stationmaster.desktop.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Restores the modification times that a package's JARs and [StartupCache]s had when it was built.
///
/// From JDK 25.0.4, the JVM rejects an AOT cache unless each JAR has the time that it had in the training run. A `.zip`
/// or `.msi` stores local times, so installing it in another time zone shifts them. Those packages therefore have a
/// file `times.txt` beside the JARs, with a line `EPOCH_MILLIS BYTES CRC32C NAME` for each file.
///
/// Several processes may restore at once, and the next start completes a restore that was interrupted.
public final class PackageTimes {
    static final String FILE_NAME = "times.txt";

    private record Entry(Path file, FileTime time, long bytes, long checksum) {}

    interface TimeSetter {
        void set(Path file, FileTime time) throws IOException;
    }

    private PackageTimes() {}

    /// Records the times in the directory that is the only argument. `jpackage/image.sh` runs this after the training.
    public static void main(String[] arguments) throws IOException {
        write(Path.of(arguments[0]));
    }

    static void write(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(PackageTimes::isTimed).sorted().toList()) {
                long millis = Files.getLastModifiedTime(file).toMillis();
                lines.add(millis + " " + Files.size(file) + " " + checksum(file) + " " + file.getFileName());
            }
        }
        Files.write(directory.resolve(FILE_NAME), lines);
    }

    private static boolean isTimed(Path file) {
        return file.toString().endsWith(".jar")
                || Stream.of(StartupCache.values()).anyMatch(cache -> file.equals(cache.file(List.of(file))));
    }

    /// Restores the times in the package that this process runs from, if it has recorded them. Call this before a
    /// supervisor starts, which takes a JAR with a new time for an upgrade.
    ///
    /// @return a message for the user, if the times remain wrong
    public static Optional<String> restoreInstalled() {
        String firstEntry = System.getProperty("java.class.path", "").split(File.pathSeparator, 2)[0];
        File directory = new File(firstEntry).getParentFile();
        return firstEntry.endsWith(".jar") && directory != null && new File(directory, FILE_NAME).isFile()
                ? restore(directory.toPath(), PackageTimes::setTime)
                : Optional.empty();
    }

    static Optional<String> restore(Path directory, TimeSetter setter) {
        try {
            List<Entry> shifted = new ArrayList<>();
            for (String line : Files.readAllLines(directory.resolve(FILE_NAME))) {
                Entry entry = parse(line, directory);
                if (!Files.getLastModifiedTime(entry.file(), NOFOLLOW_LINKS).equals(entry.time())) {
                    shifted.add(entry);
                }
            }
            return shifted.isEmpty() ? Optional.empty() : restoreShifted(shifted, directory, setter);
        } catch (IOException cause) {
            return problem(DataDirectory.reason(cause) + ". Reinstall Stationmaster");
        } catch (IllegalArgumentException _) {
            return problem(directory.resolve(FILE_NAME) + " is damaged. Reinstall Stationmaster");
        }
    }

    private static Optional<String> restoreShifted(List<Entry> shifted, Path directory, TimeSetter setter)
            throws IOException {
        Path times = directory.resolve(FILE_NAME);
        try {
            // Fails in a read-only installation, which would otherwise compute the checksums at each start.
            setter.set(times, Files.getLastModifiedTime(times, NOFOLLOW_LINKS));
        } catch (IOException cause) {
            return readOnly(directory, cause);
        }
        for (Entry entry : shifted) {
            // With its old time, a changed JAR would be ignored in favor of the cached classes.
            if (!isUnchanged(entry)) {
                return problem(entry.file() + " differs from the file in the package. Reinstall Stationmaster");
            }
        }
        try {
            for (Entry entry : shifted) {
                setter.set(entry.file(), entry.time());
            }
            return Optional.empty();
        } catch (IOException cause) {
            return readOnly(directory, cause);
        }
    }

    private static Entry parse(String line, Path directory) {
        String[] fields = line.split(" ", 4);
        if (fields.length < 4 || !directory.equals(directory.resolve(fields[3]).getParent())) {
            throw new IllegalArgumentException(line);
        }
        return new Entry(
                directory.resolve(fields[3]),
                FileTime.fromMillis(Long.parseLong(fields[0])),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]));
    }

    private static boolean isUnchanged(Entry entry) throws IOException {
        return Files.isRegularFile(entry.file(), NOFOLLOW_LINKS)
                && Files.size(entry.file()) == entry.bytes()
                && checksum(entry.file()) == entry.checksum();
    }

    private static long checksum(Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        try (InputStream content = new CheckedInputStream(Files.newInputStream(file), checksum)) {
            content.transferTo(OutputStream.nullOutputStream());
        }
        return checksum.getValue();
    }

    /// Also sets the creation time: Windows Installer takes a file that was modified later for the user's own.
    static void setTime(Path file, FileTime time) throws IOException {
        Files.getFileAttributeView(file, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                .setTimes(time, null, time);
    }

    private static Optional<String> readOnly(Path directory, IOException cause) {
        return problem("the files in " + directory
                + " lost their modification times when they were installed, and restoring them failed: "
                + DataDirectory.reason(cause) + ". Run `stationmaster --version` once as a user who can write there");
    }

    private static Optional<String> problem(String reason) {
        return Optional.of("Stationmaster may start more slowly, without its AOT caches: " + reason);
    }
}
