package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// With `sync: interval`, Ratis acknowledges before it flushes and ignores a flush that fails. This flushes every log
/// that is being written, once an interval, and reports a failure, whatever it is: nothing more may be acknowledged.
final class IntervalFlush implements AutoCloseable {
    private final Path groups;
    private final Consumer<String> onFailed;
    private final Worker worker;

    /// @param groups directory with one directory for each group
    /// @param onFailed hears that a flush failed: what was acknowledged may be lost
    IntervalFlush(Path groups, Duration interval, Consumer<String> onFailed) {
        this.groups = groups;
        this.onFailed = onFailed;
        Duration pause = Duration.ofMillis(Math.max(1, interval.toMillis()));
        this.worker = Worker.every("interval flush", pause, pause, this::flush);
    }

    void start() {
        worker.start();
    }

    Worker worker() {
        return worker;
    }

    private void flush() {
        try {
            for (Path log : openLogs()) {
                new FlushTarget(log).flush();
            }
        } catch (Throwable e) {
            onFailed.accept("fsync of the Raft logs in " + groups + " failed: " + e);
            throw new ReplicationException("failed to fsync the Raft logs in " + groups, e);
        }
    }

    private List<Path> openLogs() throws IOException {
        List<Path> logs = new ArrayList<>();
        if (!Files.isDirectory(groups)) {
            return logs;
        }
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(groups)) {
            for (Path directory : directories) {
                Path current = directory.resolve("current");
                if (Files.isDirectory(current)) {
                    try (DirectoryStream<Path> files = Files.newDirectoryStream(current, "log_inprogress_*")) {
                        files.forEach(logs::add);
                    }
                }
            }
        }
        return logs;
    }

    @Override
    public void close() {
        worker.close();
    }
}
