package dev.stationmaster.engine.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What is made of files, and made anew when one of them has changed. While they cannot be used, the former one
/// stays. Thread-safe.
public final class Reloaded<T> {
    private static final Logger log = LoggerFactory.getLogger(Reloaded.class);

    private final List<Path> files;
    private final Supplier<T> read;
    private List<String> stamps;
    private T current;

    private Reloaded(List<Path> files, Supplier<T> read, List<String> stamps, T first) {
        this.files = files;
        this.read = read;
        this.stamps = stamps;
        this.current = first;
    }

    /// @param read throws [IllegalArgumentException] when the files cannot be used; the first time, so does this
    public static <T> Reloaded<T> of(List<Path> files, Supplier<T> read) {
        return new Reloaded<>(List.copyOf(files), read, stamps(files), read.get());
    }

    /// Costs a look at each file's attributes.
    public synchronized T current() {
        List<String> now = stamps(files);
        if (!now.equals(stamps)) {
            stamps = now;
            try {
                current = read.get();
                log.info("Reloaded {}", files);
            } catch (IllegalArgumentException unusable) {
                log.warn("Failed to reload {}; the previous version stays in use: {}", files, unusable.getMessage());
            }
        }
        return current;
    }

    private static List<String> stamps(List<Path> files) {
        return files.stream().map(Reloaded::stamp).toList();
    }

    private static String stamp(Path file) {
        try {
            BasicFileAttributes seen = Files.readAttributes(file, BasicFileAttributes.class);
            return seen.fileKey() + " " + seen.size() + " " + seen.lastModifiedTime();
        } catch (IOException absent) {
            return "";
        }
    }
}
