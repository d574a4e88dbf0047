package dev.stationmaster.engine.replication.local;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// The logs of a node's groups of one, each in a directory of its own.
public final class LocalLogs implements ReplicatedLogs {
    private final NodeConfig config;
    private final Path directory;
    private final Map<GroupId, LocalLog> logs = new ConcurrentHashMap<>();
    private final AtomicLong flushesOfClosed = new AtomicLong();
    private final Worker flushing;
    private final LongConsumer fsyncNanos;

    public LocalLogs(NodeConfig config) {
        this(config, NodeMetrics.NONE);
    }

    public LocalLogs(NodeConfig config, NodeMetrics metrics) {
        this.fsyncNanos = metrics.recorder(NodeMeter.FSYNC);
        this.config = config;
        this.directory = config.directory().resolve("log");
        Duration interval = Duration.ofMillis(Math.max(1, config.syncInterval().toMillis()));
        this.flushing = Worker.every("log flush", interval, interval, this::maintain);
    }

    private void maintain() {
        logs.values().forEach(LocalLog::flush);
        logs.values().forEach(log -> log.trimIfIdle(System.nanoTime()));
    }

    /// What is not flushed at once is within an interval: all of it with `sync: interval`, else messages of memory
    /// streams.
    @Override
    public void start() {
        flushing.start();
    }

    /// A log of the group that was opened before is closed first.
    @Override
    public ReplicatedLog open(GroupId group, List<Integer> members, LogReplica replica) {
        if (!members.equals(List.of(config.node()))) {
            throw new IllegalArgumentException(
                    "group " + group + " with members " + members + " is not a single-replica group of this node");
        }
        close(group);
        Path folder = directory.resolve(group.name());
        try {
            boolean flushesEach = config.sync() == NodeConfig.Sync.ALWAYS;
            LogFiles files = LogFiles.open(
                    folder,
                    replica.durablePosition(),
                    flushesEach,
                    record -> replica.onEntry(
                            new LogReplica.Position(record.term(), record.index()),
                            ByteBuffer.wrap(record.header()),
                            record.payload(),
                            () -> {}));
            LocalLog log = new LocalLog(group, config.node(), files, replica, flushesEach, fsyncNanos);
            logs.put(group, log);
            return log;
        } catch (IOException e) {
            throw new ReplicationException("the log in " + folder + " cannot be opened: " + e.getMessage(), e);
        }
    }

    @Override
    public void close(GroupId group) {
        LocalLog log = logs.remove(group);
        if (log != null) {
            log.close();
            flushesOfClosed.addAndGet(log.flushes());
        }
    }

    @Override
    public long flushes() {
        return flushesOfClosed.get()
                + logs.values().stream().mapToLong(LocalLog::flushes).sum();
    }

    @Override
    public List<Worker> workers() {
        return List.of(flushing);
    }

    @Override
    public void close() {
        flushing.close();
        logs.values().forEach(LocalLog::close);
    }
}
