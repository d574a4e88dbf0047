package dev.stationmaster.metadata;

import java.nio.file.Path;
import java.util.List;

/// Lets the engine's tests use directories that JUnit or a simulated disk has created.
public final class TestOwnership {
    private TestOwnership() {}

    /// The directory and its siblings count as ours.
    public static OwnedDirectory of(Path directory) {
        return new OwnedDirectory(directory, List.of(), new OwnedDirectory(directory.getParent(), List.of(), null));
    }
}
