package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The warnings and errors in all log files of a cluster, PostgreSQL's included.
final class ClusterLogs {
    private static final Pattern WARNING = Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL|PANIC)[ :]");

    /// A starved machine exceeds time limits, and the product is right to warn of that.
    private static final Pattern SLOWNESS = Pattern.compile(String.join(
            "|",
            "[Tt]imed out",
            "within \\d+ s",
            "Cluster is not ready after",
            "has not accepted any replication request",
            "no heartbeat received",
            "for its disk to complete a write|can write to its disk again|its disk does not respond",
            "while the leader lease was not confirmed",
            "The Raft logs of \\[.+] were not closed",
            "cache eviction is still running",
            "Thread starvation"));

    /// PostgreSQL's note of a query that the stopping gateway has interrupted.
    private static final String INTERRUPTED_QUERY = "FATAL:  connection to client lost";

    private ClusterLogs() {}

    /// Fails if the cluster has logged a warning so far, other than one that reports an exceeded time limit.
    static void assertNoWarnings(Path data) {
        assertNoWarningsBut(Set.of(), data);
    }

    /// The same for the time of an action, such as a stop.
    static void assertNoWarningsDuring(Path data, Runnable action) {
        Set<String> earlier = new HashSet<>(warnings(data));
        action.run();
        assertNoWarningsBut(earlier, data);
    }

    private static void assertNoWarningsBut(Set<String> earlier, Path data) {
        assertThat(warnings(data))
                .filteredOn(line ->
                        !earlier.contains(line) && !SLOWNESS.matcher(line).find())
                .filteredOn(line -> !line.endsWith(INTERRUPTED_QUERY))
                .as("warnings of a clean start or stop")
                .isEmpty();
    }

    private static List<String> warnings(Path data) {
        try (Stream<Path> files = Files.list(data.resolve("logs"))) {
            List<String> warnings = new ArrayList<>();
            for (Path file : files.toList()) {
                // Unlike UTF-8, this accepts a line that is only half written.
                Files.readAllLines(file, ISO_8859_1).stream()
                        .filter(WARNING.asPredicate())
                        .forEach(line -> warnings.add(file.getFileName() + ": " + line));
            }
            return warnings;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
