package dev.stationmaster.engine.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two nodes with a proxy before each.
@IntegrationTest
class SilentNodeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BEAT = Duration.ofSeconds(1);

    private HoldingProxy beforeOne;
    private HoldingProxy beforeTwo;
    private LinkedNode one;
    private LinkedNode two;

    @BeforeEach
    void start() throws Exception {
        int portOne = TestPorts.next();
        int portTwo = TestPorts.next();
        beforeOne = new HoldingProxy(portOne);
        beforeTwo = new HoldingProxy(portTwo);
        List<NodeConfig.Member> members = List.of(member(1, beforeOne), member(2, beforeTwo));
        one = new LinkedNode(1, "secret", portOne, members, BEAT);
        two = new LinkedNode(2, "secret", portTwo, members, BEAT);
        one.links.start();
        two.links.start();
        await().atMost(PATIENCE).until(() -> one.isUp() && two.isUp());
    }

    private static NodeConfig.Member member(int node, HoldingProxy before) {
        return new NodeConfig.Member(node, "d" + node, "127.0.0.1", 0, 0, before.port());
    }

    @AfterEach
    void close() throws Exception {
        one.links.close();
        two.links.close();
        beforeOne.close();
        beforeTwo.close();
    }

    @Test
    void aNodeThatFallsSilentIsDownUntilItIsHeardAgain() {
        Queue<Message> got = new ConcurrentLinkedQueue<>();
        two.board.subscribe("a", "", (subscription, message) -> got.add(message));
        await().atMost(PATIENCE).until(() -> one.board.hasInterest("a"));

        beforeOne.hold();
        beforeTwo.hold();
        await().atMost(PATIENCE).until(() -> !one.isUp() && !two.isUp() && !one.board.hasInterest("a"));
        assertThat(one.host.downs.get()).isEqualTo(1);

        beforeOne.letGo();
        beforeTwo.letGo();
        await().atMost(PATIENCE).until(() -> one.isUp() && two.isUp() && one.board.hasInterest("a"));
        one.board.publish(Message.of("a", new byte[] {1}), ClientIdentity.ofNode(1));
        await().atMost(PATIENCE).until(() -> got.size() == 1);
    }

    @Test
    void theOtherNodesLeadersAreKnownAgainWhenOnlyTheOwnConnectionEnded() {
        two.host.leaderListener.onLeader(GroupId.META, 1, 2);
        await().atMost(PATIENCE).until(() -> one.host.leaders.containsKey(GroupId.META));

        beforeTwo.hold();
        await().atMost(PATIENCE).until(() -> !one.isUp() && one.host.leaders.isEmpty());
        assertThat(two.isUp()).isTrue();

        beforeTwo.letGo();
        await().atMost(PATIENCE).until(() -> one.isUp() && one.host.leaders.containsKey(GroupId.META));
    }

    @Test
    void steadyTrafficOneWayAndNothingBackIsNoSilence() {
        await().during(BEAT.multipliedBy(Silence.LOOKS_MAX + 2L))
                .atMost(PATIENCE)
                .until(() -> one.links.sendRequest(2, GroupId.META, request(10_000)) && isUndisturbed());
    }

    private boolean isUndisturbed() {
        return one.isUp() && two.isUp() && one.host.downs.get() + two.host.downs.get() == 0;
    }

    private static GroupRequest request(int bytes) {
        return new GroupRequest(new Message("a", "", new byte[0], new byte[bytes]), ClientIdentity.ofNode(1));
    }
}
