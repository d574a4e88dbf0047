package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.ReplicatedLog.Follower;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StuckFollowersTest {
    private final StuckFollowers stuck = new StuckFollowers();

    private List<Integer> look(int second, long matchIndex, boolean isReachable) {
        List<Follower> followers = List.of(new Follower(2, matchIndex, isReachable), new Follower(3, 8, true));
        return stuck.among(followers, 8, Duration.ofSeconds(second).toNanos(), Duration.ofSeconds(10));
    }

    /// Else all connections to the node are closed every ten seconds, for as long as its group is idle.
    @Test
    void whoLacksAnEntryIsFoundOnce() {
        assertThat(look(0, 7, true)).isEmpty();
        assertThat(look(9, 7, true)).isEmpty();
        assertThat(look(10, 7, true)).containsExactly(2);
        assertThat(look(12, 7, true)).isEmpty();
        assertThat(look(60, 7, true)).isEmpty();
    }

    @Test
    void whoTakesSomethingIsNotStuck() {
        assertThat(look(0, 5, true)).isEmpty();
        assertThat(look(9, 6, true)).isEmpty();
        assertThat(look(18, 7, true)).isEmpty();
        assertThat(look(28, 7, true)).containsExactly(2);
    }

    @Test
    void theTimeOfADeadNodeDoesNotCount() {
        assertThat(look(0, 7, false)).isEmpty();
        assertThat(look(30, 7, true)).isEmpty();
        assertThat(look(40, 7, true)).containsExactly(2);
        assertThat(look(50, 7, false)).isEmpty();
        assertThat(look(60, 7, true)).isEmpty();
        assertThat(look(70, 7, true)).containsExactly(2);
    }
}
