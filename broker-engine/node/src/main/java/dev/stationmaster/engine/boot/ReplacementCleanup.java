package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.meta.StreamRecreation;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finishes a disk replacement or a recovery on the running node: recreates the streams whose data is lost, and deletes
/// the old replicas once the new ones have joined their groups. Its thread ends when both are done.
final class ReplacementCleanup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacementCleanup.class);
    private static final Duration PERIOD = Duration.ofMillis(250);

    private final NodeDirectory directory;
    private final StreamRecreation streams;
    private final Worker worker;

    ReplacementCleanup(NodeDirectory directory, StreamRecreation streams) {
        this.directory = directory;
        this.streams = streams;
        this.worker = Worker.every("replacement cleanup", Duration.ZERO, PERIOD, this::turn);
    }

    void start() {
        worker.start();
    }

    private void turn() {
        try {
            List<GroupId> lost = directory.groupsWithLostStreams();
            if (!lost.isEmpty()) {
                if (streams.tryRecreate(lost)) {
                    directory.onStreamsRecreated();
                }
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

    @Override
    public void close() {
        worker.close();
    }
}
