package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.storage.FlushTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Fsyncs a log's directory before the first entry of a new file is acknowledged, which Ratis does not.
final class LogDirectorySync {
    /// After a truncation, a new file may reuse the name of the open one. Ratis announces a truncation when it queues
    /// it, so this is more than the flushes that can be ahead of it.
    private static final int FLUSHES_AFTER_TRUNCATION = 32;

    private final Path directory;
    private final AtomicInteger forcedSyncs = new AtomicInteger();

    /// The open file at the last fsync. Confined to the log's writer.
    private @Nullable Path openFile;

    LogDirectorySync(Path directory) {
        this.directory = directory;
    }

    void onTruncating() {
        forcedSyncs.set(FLUSHES_AFTER_TRUNCATION);
    }

    void beforeFlush() throws IOException {
        boolean forced = forcedSyncs.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
        if (forced || openFile == null || !Files.exists(openFile)) {
            List<SegmentFile> files = SegmentFile.list(directory);
            new FlushTarget(directory).flush();
            openFile = files.isEmpty() ? null : files.getLast().path();
        }
    }
}
