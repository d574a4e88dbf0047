package dev.stationmaster.engine.group;

import dev.stationmaster.engine.storage.CheckpointFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies a running replica's checkpoint file once per scrub interval, and has a damaged one rewritten from memory.
/// The file is read on the checkpointer, which also writes it.
final class CheckpointScrub {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointScrub.class);
    private static final long BYTES_PER_INTERVAL = 4 << 20;
    private static final long RECHECK_NANOS = 1_000_000_000L;

    private final CheckpointFile file;
    private final ReplicaHealth health;
    private final Checkpointer checkpointer;
    private final long intervalNanos;

    private volatile boolean reading;
    private volatile long pauseNanos;

    /// Confined to the caller of [#turn].
    private long startedTicks;

    /// Confined to the checkpointer.
    private boolean damaged;

    CheckpointScrub(Path directory, ReplicaHealth health, Checkpointer checkpointer, Duration interval) {
        this.file = new CheckpointFile(directory);
        this.health = health;
        this.checkpointer = checkpointer;
        this.intervalNanos = interval.toNanos();
    }

    /// Called often, by one thread.
    void turn(GroupLoop loop, long nowTicks) {
        if (reading || (pauseNanos > 0 && nowTicks - startedTicks < pauseNanos)) {
            return;
        }
        reading = true;
        startedTicks = nowTicks;
        pauseNanos = intervalNanos;
        checkpointer.submit(() -> {
            try {
                if (!loop.isBroken() && loop.durablePosition().index() >= 0) {
                    verify(loop);
                }
            } finally {
                reading = false;
            }
        });
    }

    private void verify(GroupLoop loop) {
        try {
            byte[] image = file.read()
                    .orElseThrow(() -> new IOException("the file is missing"))
                    .image();
            pauseNanos = intervalNanos * (1 + image.length / BYTES_PER_INTERVAL);
            health.addRepairedRecords(damaged ? 1 : 0);
            damaged = false;
        } catch (IOException e) {
            if (!damaged) {
                LOG.error("[group {}] The checkpoint will be rewritten: {}", loop.group(), e.getMessage());
            }
            damaged = true;
            pauseNanos = Math.min(intervalNanos, RECHECK_NANOS);
            loop.execute(loop::requestCheckpoint);
        }
        health.setCheckpointDamaged(damaged);
    }
}
