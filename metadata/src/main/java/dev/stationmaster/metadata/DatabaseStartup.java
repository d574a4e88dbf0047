package dev.stationmaster.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps nodes from querying a database that their supervisor is still starting or migrating. The supervisor starts
/// both at once, and keeps a marker file beside the nodes' configuration until the database is ready. Thread-safe.
public final class DatabaseStartup {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseStartup.class);

    /// Below the time after which a node reports a waiting task as stuck.
    private static final Duration WAIT_MAX = Duration.ofSeconds(50);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Path marker;
    private final Duration waitMax;
    private volatile boolean over;

    /// @param directory holds the configuration files of the nodes
    public DatabaseStartup(Path directory) {
        this(directory, WAIT_MAX);
    }

    DatabaseStartup(Path directory, Duration waitMax) {
        this.marker = directory.resolve("database-starting");
        this.waitMax = waitMax;
    }

    /// Called by the supervisor before it starts the nodes.
    public void begin() {
        try {
            Files.write(marker, new byte[0]);
        } catch (IOException cause) {
            LOG.warn("Failed to create {}; the nodes will not wait for the database: {}", marker, cause.toString());
        }
    }

    /// Called by the supervisor when the database is ready, or has failed to start.
    public void end() {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException cause) {
            LOG.warn("Failed to delete {}; the nodes will be slow to start: {}", marker, cause.toString());
        }
    }

    /// Blocks until the startup has ended or has taken too long, or the thread is interrupted. After the first two, it
    /// never blocks again, so a later outage is reported at once.
    void await() {
        if (over) {
            return;
        }
        long start = System.nanoTime();
        try {
            while (!over && Files.exists(marker) && System.nanoTime() - start < waitMax.toNanos()) {
                Thread.sleep(POLL_INTERVAL);
            }
            over = true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
