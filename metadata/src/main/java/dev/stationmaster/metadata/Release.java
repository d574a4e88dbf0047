package dev.stationmaster.metadata;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which Stationmaster this is, as the build wrote it into one resource. Immutable.
///
/// @param commit `""` unless it was built as a package
/// @param built when; `""` likewise
public record Release(String version, String commit, String built) {
    public static final String RESOURCE = "dev/stationmaster/metadata/release.properties";

    /// That of this process.
    public static Release current() {
        try (InputStream in = Release.class.getResourceAsStream("/" + RESOURCE)) {
            return read(Objects.requireNonNull(in, "This build is missing the resource " + RESOURCE));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    public static Release read(InputStream resource) throws IOException {
        Properties facts = new Properties();
        facts.load(resource);
        return new Release(
                facts.getProperty("version", "").replace("-SNAPSHOT", ""),
                facts.getProperty("commit", ""),
                facts.getProperty("built", ""));
    }

    /// Such as `0.2.0 (6f81a191, built 2026-03-01T12:00:00Z)`, or the version alone.
    @Override
    public String toString() {
        String origin = Stream.of(commit, built.isEmpty() ? "" : "built " + built)
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining(", "));
        return origin.isEmpty() ? version : version + " (" + origin + ")";
    }
}
