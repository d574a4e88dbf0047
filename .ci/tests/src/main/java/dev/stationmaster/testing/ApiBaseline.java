package dev.stationmaster.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The recorded public API of one interface, as a sorted text file with one fact on each line. A changed type is a
/// different line, so it fails like a removal. See `api-compatibility.md`.
public final class ApiBaseline {
    private static final String RECORD_VARIABLE = "STATIONMASTER_RECORD_API";

    private final Path file;
    private final boolean recordsAdditions;

    ApiBaseline(Path file, boolean recordsAdditions) {
        this.file = file;
        this.recordsAdditions = recordsAdditions;
    }

    /// The baseline in `file`, which is relative to the root of the repository.
    public static ApiBaseline in(String file) {
        return new ApiBaseline(Checkout.path(file), "true".equals(System.getenv(RECORD_VARIABLE)));
    }

    /// Fails unless `offered` contains every recorded line. Recording adds lines and never removes one.
    public void assertKeptBy(Collection<String> offered) throws IOException {
        SortedSet<String> recorded = new TreeSet<>(Files.readAllLines(file));
        Set<String> present = Set.copyOf(offered);
        List<String> missing =
                recorded.stream().filter(line -> !present.contains(line)).toList();
        if (!missing.isEmpty()) {
            throw new AssertionError("Public API recorded in " + file + " was removed or changed"
                    + " (see docs/development/api-compatibility.md):\n  " + String.join("\n  ", missing));
        }
        if (recordsAdditions && recorded.addAll(offered)) {
            Files.writeString(file, String.join("\n", recorded) + "\n");
        }
        if (recorded.isEmpty()) {
            throw new AssertionError(file + " is empty; record it with " + RECORD_VARIABLE + "=true");
        }
    }
}
