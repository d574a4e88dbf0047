package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Time without a leader.
class LeaderPauseTest {
    private static final long MILLI = 1_000_000;

    private final LeaderPause pause = new LeaderPause();

    @Test
    void beginsWithTheBrokenLinkAndEndsWithTheNextLeader() {
        pause.onLeader(3, 1, 5 * MILLI);
        pause.onLinkDown(2, 10 * MILLI);
        pause.onLinkDown(3, 100 * MILLI);
        pause.onLeader(0, 2, 400 * MILLI);
        assertThat(pause.millis()).isZero();
        pause.onLeader(1, 2, 740 * MILLI);
        assertThat(pause.millis()).isEqualTo(640);
        pause.onLeader(1, 2, 900 * MILLI);
        assertThat(pause.millis()).isEqualTo(640);
    }

    @Test
    void isNothingWhenLeadershipWasHandedOverOrOnlyTheLinkBroke() {
        pause.onLeader(3, 1, 0);
        pause.onLinkDown(3, 100 * MILLI);
        pause.onLinkUp(3);
        pause.onLeader(2, 2, 9000 * MILLI);
        assertThat(pause.millis()).isZero();
    }
}
