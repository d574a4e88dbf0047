package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ReplicatedLog;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/// A safeguard that a [FaultyNode] runs without, to prove that [RatisFaultsTest] notices.
enum DisabledFix {
    NONE,
    /// Ratis opens the log as it is.
    LOG_VALIDATION,
    /// The log is truncated, and the replica votes at once.
    ABSTENTION,
    /// Reads rely on Ratis' linearizable read.
    LEADER_LEASE;

    LogRecovery.Result recover(RaftFiles files, Position checkpoint, int members, NodeConfig.Sync sync)
            throws IOException {
        if (this != LOG_VALIDATION) {
            LogRecovery.Result result = LogRecovery.run(files, checkpoint, members, sync);
            if (this != ABSTENTION) {
                return result;
            }
            result.mark().close();
        }
        return new LogRecovery.Result(HighWaterMark.open(files.directory(), MarkRecord.EMPTY), "");
    }

    void configure(RaftProperties properties) {
        if (this == LEADER_LEASE) {
            RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
            RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, true);
        }
    }

    CompletableFuture<Boolean> confirmLeadership(ReplicatedLog log, RaftServer.Division division) {
        if (this != LEADER_LEASE) {
            CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
            log.confirmLeadership(confirmed::complete);
            return confirmed;
        }
        long term = log.term();
        RaftClientRequest read = RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(division.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setType(RaftClientRequest.readRequestType(false, false, true))
                .build();
        try {
            return ((RaftClientAsynchronousProtocol) division)
                    .submitClientRequestAsync(read)
                    .handle((reply, _) ->
                            reply != null && reply.isSuccess() && log.isLeaderReady() && log.term() == term);
        } catch (IOException _) {
            return CompletableFuture.completedFuture(false);
        }
    }
}
