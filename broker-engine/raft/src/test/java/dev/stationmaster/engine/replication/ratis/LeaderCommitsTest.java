package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.ReplicatedLog;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class LeaderCommitsTest {
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 2));

    private final LeaderCommits commits = new LeaderCommits();

    @Test
    void aHeartbeatTellsAFollowerHowFarTheLeaderIs() {
        commits.track(GROUP);
        assertThat(commits.index(GROUP, 0)).isEqualTo(ReplicatedLog.Status.UNKNOWN);
        commits.record(heartbeat(3, 90));
        commits.record(heartbeat(3, 80));
        commits.record(heartbeat(2, 95));
        assertThat(commits.index(GROUP, 3)).isEqualTo(90);
        assertThat(commits.index(GROUP, 4)).isEqualTo(ReplicatedLog.Status.UNKNOWN);
    }

    @Test
    void nothingIsKeptOfAGroupThatIsNotOpen() {
        commits.record(heartbeat(3, 90));
        assertThat(commits.index(GROUP, 3)).isEqualTo(ReplicatedLog.Status.UNKNOWN);
    }

    /// To a follower that is at index 5.
    private static AppendEntriesRequestProto heartbeat(long term, long commitIndex) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("leader"))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString())))
                .setLeaderTerm(term)
                .setLeaderCommit(5)
                .addCommitInfos(info("follower", 5))
                .addCommitInfos(info("leader", commitIndex))
                .build();
    }

    private static CommitInfoProto.Builder info(String server, long commitIndex) {
        return CommitInfoProto.newBuilder()
                .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(server)))
                .setCommitIndex(commitIndex);
    }
}
