package dev.stationmaster.desktop.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Temporary clusters that outlive their owner. They keep running, because traces, services and most problems are
/// only in memory.
///
/// The time of a file in the cluster's directory says since when it is kept. Each [TemporarySupervisor] applies the
/// limits to its own cluster, so nothing here stops or deletes another one. Thread-safe.
public final class KeptClusters {
    /// For each user and temporary directory.
    public static final int COUNT_MAX = 3;

    public static final Duration AGE_MAX = Duration.ofHours(2);

    private record Kept(Instant since, Path directory) {}

    private static final Comparator<Kept> OLDEST_FIRST =
            Comparator.comparing(Kept::since).thenComparing(Kept::directory);

    private KeptClusters() {}

    /// Returns when the cluster will be removed at the latest.
    ///
    /// @throws ClusterException unless a temporary cluster runs in the directory
    public static Instant keep(DataDirectory data) {
        if (!TemporaryDirectory.isInUse(data)) {
            throw ClusterException.failed("SM-NOT-RUNNING", "No temporary cluster is running in " + data);
        }
        try {
            Files.writeString(marker(data), "kept\n");
            return Files.getLastModifiedTime(marker(data)).toInstant().plus(AGE_MAX);
        } catch (IOException cause) {
            throw DataDirectory.unusable(data.root(), cause);
        }
    }

    static boolean isKept(DataDirectory data) {
        return read(data).isPresent();
    }

    /// Whether the cluster is kept, and within both limits. A clock that was set back ends it too.
    static boolean mayStay(DataDirectory data, Instant now) {
        return read(data)
                .filter(own -> Duration.between(own.since(), now).abs().compareTo(AGE_MAX) < 0)
                .filter(own -> countNewer(own, TemporaryDirectory.siblings(data)) < COUNT_MAX)
                .isPresent();
    }

    private static long countNewer(Kept own, List<DataDirectory> others) {
        return others.stream()
                .filter(TemporaryDirectory::hasTemporaryName)
                .flatMap(other -> read(other).stream())
                .filter(other -> OLDEST_FIRST.compare(own, other) < 0)
                .count();
    }

    private static Optional<Kept> read(DataDirectory data) {
        try {
            return Optional.of(new Kept(
                    Files.getLastModifiedTime(marker(data), NOFOLLOW_LINKS).toInstant(), data.root()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static Path marker(DataDirectory data) {
        return data.run().resolve("kept");
    }
}
