package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SyncTrackerTest {
    private final SyncTracker tracker = new SyncTracker();

    @Test
    void aBusyFollowerThatIsNeverLevelStaysInSync() {
        assertThat(observe(0, 0, 0)).isTrue();
        for (int second = 1; second < 100; second++) {
            assertThat(observe(second, second * 10_000L, Math.max(0, second - 3) * 10_000L))
                    .isTrue();
        }
    }

    @Test
    void aFollowerThatLacksOneEntryOfAQuietGroupFallsOutOfSync() {
        observe(0, 7, 7);
        assertThat(observe(60, 8, 7)).isTrue();
        assertThat(observe(64, 8, 7)).isTrue();
        assertThat(observe(65, 8, 7)).isFalse();
        assertThat(observe(600, 8, 7)).isFalse();
        assertThat(observe(601, 8, 8)).isTrue();
    }

    @Test
    void aFollowerThatProgressesTooSlowlyFallsOutOfSync() {
        observe(0, 0, 0);
        boolean inSync = true;
        for (int second = 1; second <= 12; second++) {
            inSync = observe(second, second * 100L, second * 50L);
        }
        assertThat(inSync).isFalse();
    }

    @Test
    void aNewReplicaMustProveThatItIsInSync() {
        assertThat(tracker.observeNoLeader(0)).isFalse();
        assertThat(observe(1, 100, 10)).isFalse();
        assertThat(observe(2, 200, 99)).isFalse();
        assertThat(observe(3, 300, 200)).isTrue();
    }

    @Test
    void aReplicaJustBelowTheLimitDoesNotRejoin() {
        for (int second = 0; second < 30; second++) {
            assertThat(observe(second, second + 10L, second + 6L)).isFalse();
        }
    }

    @Test
    void aShortElectionChangesNothingButALongOneDoes() {
        observe(0, 7, 7);
        assertThat(tracker.observeNoLeader(TimeUnit.SECONDS.toNanos(10))).isTrue();
        assertThat(observe(11, 8, 7)).isTrue();
        assertThat(tracker.observeNoLeader(TimeUnit.SECONDS.toNanos(12))).isTrue();
        assertThat(tracker.observeNoLeader(TimeUnit.SECONDS.toNanos(14))).isFalse();
    }

    private boolean observe(int second, long committed, long applied) {
        return tracker.observe(committed, applied, TimeUnit.SECONDS.toNanos(second));
    }
}
