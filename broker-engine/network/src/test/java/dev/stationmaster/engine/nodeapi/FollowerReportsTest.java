package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.PeerRpc;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowerReportsTest {
    private long nanos;
    private final FollowerReports leader = new FollowerReports(1, () -> nanos);
    private final FollowerReports follower = new FollowerReports(2, () -> nanos);
    private GroupHost followerHost;

    @BeforeEach
    void connect() {
        PeerRpc leaderRpc = new PeerRpc(BatchTransport.NONE);
        leader.serve(leaderRpc);
        PeerRpc followerRpc = new PeerRpc((BatchTransport) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BatchTransport.class},
                (_, _, call) -> leaderRpc.onCall(2, (String) call[1], (byte[]) call[2])));
        followerHost = (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupHost.class},
                (_, method, _) -> method.getName().equals("peers") ? followerRpc : List.of(1, 2));
    }

    @Test
    void aNodeThatIsBehindIsUnhealthyEverywhereUntilItHasCaughtUp() {
        report(Replica.BEHIND);

        assertThat(leader.hasUnhealthyReplica(2)).isTrue();
        assertThat(follower.hasUnhealthyReplica(2)).isTrue();
        assertThat(leader.hasUnhealthyReplica(1)).isFalse();

        report(Replica.IN_SYNC);

        assertThat(leader.hasUnhealthyReplica(2)).isFalse();
        assertThat(follower.hasUnhealthyReplica(2)).isFalse();
    }

    @Test
    void anElectionMakesNoNodeUnhealthy() {
        report(Replica.NO_LEADER);

        assertThat(leader.hasUnhealthyReplica(2)).isFalse();
    }

    @Test
    void aReportExpires() {
        report(Replica.BEHIND);
        nanos += Duration.ofSeconds(4).toNanos();

        assertThat(leader.hasUnhealthyReplica(2)).isFalse();
    }

    private void report(String state) {
        Replica replica = new Replica("r3-1", state, state.equals(Replica.IN_SYNC), 0L, 0, 0, 0, 0, 0, 0);
        follower.send(new NodeHealth(List.of(), List.of(replica)), followerHost);
    }
}
