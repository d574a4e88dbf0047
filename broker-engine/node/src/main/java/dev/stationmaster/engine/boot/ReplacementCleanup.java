package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.meta.StreamRecreation;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finishes a disk replacement or a recovery on the running node: recreates the streams whose data is lost, and deletes
/// the old replicas once the new ones have joined their groups. Its thread ends when both are done.
final class ReplacementCleanup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacementCleanup.class);
    private static final Duration PERIOD = Duration.ofMillis(250);

    private final NodeDirectory directory;
    private final StreamRecreation streams;
    private final GroupHost groups;
    private final LossRecord losses;
    private final Worker worker;

    /// Found once, because an attempt that fails may have created some of them. Confined to the worker.
    private @Nullable List<StreamRef> missing;

    private long foundMillis;

    /// Written by [#readPending] and then by the worker; read by any thread.
    private volatile List<RecreationReport> reports = List.of();

    ReplacementCleanup(NodeDirectory directory, StreamRecreation streams, GroupHost groups, LossRecord losses) {
        this.losses = losses;
        this.directory = directory;
        this.streams = streams;
        this.groups = groups;
        this.worker = Worker.every("replacement cleanup", Duration.ZERO, PERIOD, this::turn);
    }

    /// Call it before the node reports on itself, so that a group never seems complete before it has been checked.
    void readPending() {
        try {
            reports = directory.groupsWithLostStreams().stream()
                    .map(RecreationReport::pending)
                    .toList();
        } catch (IOException e) {
            LOG.warn("Failed to read which streams may be lost; will retry: {}", e.toString());
        }
    }

    /// Empty unless this start followed a replacement or a recovery.
    List<RecreationReport> reports() {
        return reports;
    }

    void start() {
        worker.start();
    }

    private void turn() {
        try {
            List<GroupId> lost = directory.groupsWithLostStreams();
            if (!lost.isEmpty()) {
                maybeRecreate(lost);
            } else if (!Files.exists(directory.replaced())) {
                close();
            } else if (directory.hasJoined()) {
                directory.deleteReplaced();
                LOG.info(
                        "This node has rejoined all its Raft groups; deleting its old replicas in {}",
                        directory.replaced());
                close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void maybeRecreate(List<GroupId> lost) {
        if (missing == null) {
            missing = streams.tryFindMissing(lost, groups, directory.node()).orElse(null);
            if (missing != null) {
                foundMillis = System.currentTimeMillis();
                // Before the streams exist again, after which nothing would show that they were lost.
                for (GroupId group : lost) {
                    losses.onStreamsLost(RecreationReport.done(group, missing, foundMillis));
                }
            }
        }
        List<StreamRef> found = missing;
        if (found == null || !streams.tryRecreate(lost)) {
            return;
        }
        found.forEach(stream -> LOG.warn(
                "The messages and consumers of stream {} are lost; it restarts empty in Raft group {}",
                stream.name(),
                stream.group()));
        reports = lost.stream()
                .map(group -> RecreationReport.done(group, found, foundMillis))
                .toList();
        directory.onStreamsRecreated();
    }

    @Override
    public void close() {
        worker.close();
    }
}
