package dev.stationmaster.engine.replication.ratis;

import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis over gRPC, with [EntrySender], [FollowerRequestOrder] and [ElectionGate]. Ratis instantiates this class by
/// name.
public final class RepeatingGrpc implements RpcType {
    static final long HEARTBEAT_MILLIS_MAX = 150;

    private static final String HEARTBEAT_PARAMETER = "stationmaster.heartbeat.millis.max";

    private static final String ENVIRONMENT_PARAMETER = "stationmaster.environment";
    private static final String MERGED_PARAMETER = "stationmaster.heartbeat.merged";
    private static final String REPLAY_PARAMETER = "stationmaster.heartbeat.replay";

    static void setHeartbeatMerging(Parameters parameters, MergedHeartbeats merged, HeartbeatReplay replay) {
        parameters.put(MERGED_PARAMETER, merged, MergedHeartbeats.class);
        parameters.put(REPLAY_PARAMETER, replay, HeartbeatReplay.class);
    }

    static void setEnvironment(Parameters parameters, RaftEnvironment environment) {
        parameters.put(ENVIRONMENT_PARAMETER, environment, RaftEnvironment.class);
    }

    static void setHeartbeatMillisMax(Parameters parameters, LongSupplier millis) {
        parameters.put(HEARTBEAT_PARAMETER, millis, LongSupplier.class);
    }

    @Override
    public String name() {
        return RepeatingGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        LongSupplier heartbeatMillisMax = parameters.getNonNull(HEARTBEAT_PARAMETER, LongSupplier.class);
        RaftEnvironment environment = parameters.getNonNull(ENVIRONMENT_PARAMETER, RaftEnvironment.class);
        MergedHeartbeats merged = parameters.getNonNull(MERGED_PARAMETER, MergedHeartbeats.class);
        HeartbeatReplay replay = parameters.getNonNull(REPLAY_PARAMETER, HeartbeatReplay.class);
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                RaftServer inbound = ElectionGate.inbound(FollowerRequestOrder.decorate(server));
                RaftServer receiver = environment.network().apply(inbound);
                replay.setServer(receiver);
                return ElectionGate.outbound(server, super.newRaftServerRpc(receiver));
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new EntrySender(server, state, follower, heartbeatMillisMax, merged);
            }
        };
    }
}
