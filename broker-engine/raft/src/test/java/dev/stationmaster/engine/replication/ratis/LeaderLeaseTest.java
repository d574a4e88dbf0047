package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.time.SuspendAwareTicker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderLeaseTest {
    private long monotonicMillis;
    private long wallMillis;

    private final LeaderLease lease = new LeaderLease(new SuspendAwareTicker(
            () -> TimeUnit.MILLISECONDS.toNanos(monotonicMillis), () -> Instant.ofEpochMilli(wallMillis)));
    private final LeaderLease.Follower follower = lease.addFollower(1, RaftPeerId.valueOf("n2"), () -> {});
    private final List<Boolean> results = new ArrayList<>();

    @Test
    void aRecentAppendConfirmsWithoutAHeartbeat() {
        follower.onSending(1, false);
        follower.onAccepted(1);
        confirm();

        assertThat(results).containsExactly(true);
        assertThat(follower.needsHeartbeat()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"100, 100", "0, 28800000", "100, -28800000"})
    void aLateResponseToAnOldRequestConfirmsNothing(long monotonicStep, long wallStep) {
        follower.onSending(1, false);
        monotonicMillis += monotonicStep;
        wallMillis += wallStep;
        confirm();
        follower.onAccepted(1);
        assertThat(results).isEmpty();
        assertThat(follower.needsHeartbeat()).isTrue();

        follower.onSending(2, true);
        follower.onAccepted(2);
        assertThat(results).containsExactly(true);
    }

    @Test
    void aLeaderThatStepsDownConfirmsNothing() {
        confirm();
        follower.onSending(1, true);
        lease.onLeadershipLost();
        follower.onAccepted(1);
        confirm();

        assertThat(results).containsExactly(false, false);
    }

    private void confirm() {
        lease.confirm(1, accepted -> !accepted.isEmpty(), results::add);
    }
}
