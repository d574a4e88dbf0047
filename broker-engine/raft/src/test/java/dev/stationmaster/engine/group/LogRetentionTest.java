package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// There is a checkpoint every 100 entries of 1 MB, up to entry 1,000.
class LogRetentionTest {
    private static final long MB = 1 << 20;
    private static final long LOG = 1000 * MB;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private long free = 100_000 * MB;
    private final LogRetention retention = new LogRetention(LogLimits.DEFAULT, () -> free);

    @BeforeEach
    void checkpoints() {
        for (long index = 100; index <= 1000; index += 100) {
            retention.onDurable(new LogRetention.Checkpoint(index, index * MB, 0));
        }
    }

    @Test
    void anAbsentFollowerKeepsNoMoreThanTheLimit() {
        assertThat(retention.nextPurgeIndex(-1, LOG, 0)).isEqualTo(700);
        assertThat(retention.nextPurgeIndex(-1, LOG, 3600 * SECOND)).isEqualTo(-1);
    }

    @Test
    void littleFreeSpaceLowersTheLimit() {
        free = 1200 * MB;
        assertThat(retention.nextPurgeIndex(-1, LOG, 0)).isEqualTo(800);
        free = 0;
        assertThat(retention.nextPurgeIndex(-1, LOG, 0)).isEqualTo(1000);
        assertThat(retention.checkpointBytes()).isEqualTo(8 * MB);
    }

    @Test
    void whatAllFollowersHaveGoesAfterAMinute() {
        assertThat(retention.nextPurgeIndex(950, LOG, 59 * SECOND)).isEqualTo(700);
        assertThat(retention.nextPurgeIndex(950, LOG, 61 * SECOND)).isEqualTo(900);
    }

    @Test
    void aSnapshotKeepsTheLogWhileItsReceiverMakesProgress() {
        retention.onSnapshotActivity();
        assertThat(retention.nextPurgeIndex(-1, LOG, 0)).isEqualTo(-1);
        assertThat(retention.nextPurgeIndex(150, LOG, 25 * SECOND)).isEqualTo(-1);
        assertThat(retention.nextPurgeIndex(150, LOG, 50 * SECOND)).isEqualTo(-1);
        assertThat(retention.nextPurgeIndex(150, LOG, 56 * SECOND)).isEqualTo(700);
    }

    @Test
    void evenASnapshotKeepsNoMoreThanAQuarterOfTheFreeSpace() {
        free = 2000 * MB;
        retention.onSnapshotActivity();
        assertThat(retention.nextPurgeIndex(-1, LOG, 0)).isEqualTo(500);
    }
}
