package dev.stationmaster.engine.replication.ratis;

import static dev.stationmaster.engine.replication.ratis.ScriptedPeers.LEADER;
import static org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult.NOT_LEADER;
import static org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ConfigurationTrackingTest {
    private static final List<Integer> TWO = List.of(1, 2);
    private static final List<Integer> THREE = ThreeLogs.NODES;

    private RatisLogs logs;
    private ReplicatedLog follower;
    private ScriptedPeers peers;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        int port = TestPorts.next();
        int unused = TestPorts.next();
        NodeConfig config = ThreeLogs.config(directory, 1, node -> node == 1 ? port : unused)
                .withTimeouts(TestTimeouts.NODE);
        logs = new RatisLogs(config, new FsyncGate());
        logs.start();
        follower = logs.open(GroupId.META, THREE, new CountingReplica());
        peers = new ScriptedPeers(config, port);
        append(peers.withConfiguration(peers.entries(0, 1), 0, THREE));
    }

    @AfterEach
    void stop() {
        peers.close();
        logs.close();
    }

    @Test
    void aConfigurationThatReplacesAnEntryTakesEffect() {
        append(peers.entries(1, 2));

        append(peers.withConfiguration(peers.replacement(1), 0, TWO).toBuilder()
                .setLeaderCommit(1)
                .build());

        assertThat(follower.voters().nodes()).isEqualTo(TWO);
        assertThat(follower.status().lastIndex()).isEqualTo(1);
    }

    @Test
    void aConfigurationBetweenKeptAndNewEntriesTakesEffect() {
        append(peers.entries(1, 2));
        var request = peers.entries(1, 4).toBuilder().setLeaderTerm(2).setLeaderCommit(4);
        request.getEntriesBuilderList().subList(1, 4).forEach(entry -> entry.setTerm(2));

        var reply = append(peers.withConfiguration(request.build(), 2, TWO));

        assertThat(follower.voters().nodes()).isEqualTo(TWO);
        assertThat(reply.getMatchIndex()).isEqualTo(4);
    }

    @Test
    void aReplacedConfigurationIsDiscarded() {
        append(peers.withConfiguration(peers.entries(1, 2), 1, TWO));

        append(peers.replacement(1));

        assertThat(follower.voters().nodes()).isEqualTo(THREE);
    }

    @Test
    void aRepeatedAppendKeepsALaterConfiguration() {
        append(peers.withConfiguration(peers.entries(1, 3), 2, TWO));

        var reply = append(peers.entries(1, 1));

        assertThat(follower.voters().nodes()).isEqualTo(TWO);
        assertThat(reply.getIsHearbeat()).isFalse();
        assertThat(reply.getMatchIndex()).isEqualTo(1);
        assertThat(reply.getNextIndex()).isEqualTo(2);
    }

    @Test
    void aRepeatedAppendOfADeposedLeaderIsRefused() {
        append(peers.withConfiguration(peers.replacement(1), 0, TWO));

        assertThat(peers.append(peers.entries(0, 1)).join()).isEqualTo(NOT_LEADER);
    }

    @Test
    void onlyACurrentSnapshotNotificationSetsTheConfiguration() {
        append(peers.withConfiguration(peers.replacement(1), 0, TWO));

        peers.notifyOfSnapshot(LEADER, 2, 0, THREE);
        assertThat(follower.voters().nodes())
                .as("with an earlier configuration")
                .isEqualTo(TWO);
        peers.notifyOfSnapshot(LEADER, 1, 5, THREE);
        assertThat(follower.voters().nodes()).as("with an earlier term").isEqualTo(TWO);
        peers.notifyOfSnapshot(3, 2, 5, THREE);
        assertThat(follower.voters().nodes()).as("from another node").isEqualTo(TWO);
        peers.notifyOfSnapshot(LEADER, 2, 5, THREE);
        assertThat(follower.voters().nodes()).isEqualTo(THREE);
    }

    @Test
    void aNotifiedConfigurationIsStoredWithTheTermOfItsLeader() {
        peers.notifyOfSnapshot(LEADER, 2, 5, TWO);

        assertThat(ConfigurationFile.decode(logs.membership(GroupId.META)).map(TermIndex::valueOf))
                .contains(TermIndex.valueOf(2, 5));
    }

    private AppendEntriesReplyProto append(AppendEntriesRequestProto request) {
        AppendEntriesReplyProto reply = peers.send(request).join();
        assertThat(reply.getResult()).isEqualTo(SUCCESS);
        return reply;
    }
}
