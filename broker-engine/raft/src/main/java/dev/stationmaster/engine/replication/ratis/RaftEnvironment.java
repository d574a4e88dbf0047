package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.time.SuspendAwareTicker;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;

/// The parts of [RatisLogs] that fault tests replace.
///
/// @param silenceTimeout how long a follower may not respond before the leader reconnects
/// @param network decorates the server that receives the requests of other nodes
record RaftEnvironment(
        Duration silenceTimeout, Ticker leaseClock, UnaryOperator<RaftServer> network, Recovery recovery) {
    /// See [LogRecovery#run].
    interface Recovery {
        LogRecovery.Result run(RaftFiles files, Position checkpoint, int members, NodeConfig.Sync sync)
                throws IOException;
    }

    static RaftEnvironment system(Duration silenceTimeout) {
        Ticker clock = new SuspendAwareTicker(Ticker.system(), WallClock.system());
        return new RaftEnvironment(silenceTimeout, clock, UnaryOperator.identity(), LogRecovery::run);
    }
}
