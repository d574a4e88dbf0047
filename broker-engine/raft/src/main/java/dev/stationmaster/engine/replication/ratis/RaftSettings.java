package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Error;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Exception;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// Every setting of Ratis that differs from its default, with the reason where it is not plain.
///
/// Removing Ratis' pause between sends or its log's read lock makes no measurable difference on two cores, nor does
/// preallocating more of its log.
final class RaftSettings {
    static final int ENTRY_LIMIT = 768 * 1024;
    static final int SEGMENT_BYTES = 4 << 20;

    private static final Duration SINGLE_MEMBER_ELECTION = Duration.ofMillis(50);

    /// `java.util.logging` forgets the level of a logger that nobody refers to.
    private static final Logger GRPC_LOG = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    private static final Logger GRPC_SERVER_LOG = Logger.getLogger(GRPC_LOG.getName() + ".netty.NettyServerHandler");

    private RaftSettings() {}

    static RaftProperties of(NodeConfig config, int clusterPort) {
        // Ratis' copy of gRPC writes to standard error, where `logs` takes even a notice for a warning.
        GRPC_LOG.setLevel(Level.WARNING);
        // It would also print a stack trace for each reply that was waiting when its peer died.
        GRPC_SERVER_LOG.setFilter(record ->
                !(record.getThrown() instanceof Http2Exception cause && cause.error() == Http2Error.STREAM_CLOSED));
        RaftProperties properties = new Folders();
        network(properties, config.peerHost(), clusterPort);
        log(properties, config.sync());
        File raft = config.directory().resolve("raft").toFile();
        // While the server is built the directory is one without groups: else Ratis opens every group that it finds
        // there by itself, with the members and addresses that it once stored. See RatisLogs.
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(raft, "none")));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, new File(raft, "removed"));
        // A laptop that slept must not lose its server.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(36_500, TimeUnit.DAYS));
        // Also the period of the server's JVM pause monitor, which is 500 ms at most.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, millis(Duration.ofMillis(500)));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, seconds(5));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
        return properties;
    }

    /// Ratis reads these when a group is opened. A group of one has no leader to wait for and elects itself at once;
    /// its later timeouts are the usual ones, because it may gain members.
    static void setElectionTimeouts(RaftProperties properties, int members, NodeConfig.Timeouts timeouts) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timeouts.electionMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timeouts.electionMax()));
        // A leader that lost its quorum sits out elections for this long, even if no other member can win them. The
        // server has already read the default of 10 s as the JVM pause after which its leaders step down.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, seconds(1));
        // Election timers keep the default; the server has already read its own value.
        RaftServerConfigKeys.setSleepDeviationThreshold(
                properties, RaftServerConfigKeys.SLEEP_DEVIATION_THRESHOLD_DEFAULT);
        // Ratis counts a joining peer as silent for one election timeout before it sends the first request.
        RaftServerConfigKeys.setStagingTimeout(
                properties, millis(timeouts.electionMax().plusSeconds(5)));
        // Raised timeouts do not delay the first election. Pre-vote keeps a restarted node from deposing a leader.
        NodeConfig.Timeouts first = timeouts.electionMin().compareTo(NodeConfig.Timeouts.DEFAULT.electionMin()) > 0
                ? NodeConfig.Timeouts.DEFAULT
                : timeouts;
        if (members == 1) {
            first = timeouts.withElection(SINGLE_MEMBER_ELECTION);
        }
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(first.electionMin()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(first.electionMax()));
    }

    /// For a disk that is too slow for the usual first election.
    static void delayFirstElection(RaftProperties properties) {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, RaftServerConfigKeys.Rpc.timeoutMin(properties));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, RaftServerConfigKeys.Rpc.timeoutMax(properties));
    }

    private static void network(RaftProperties properties, String host, int port) {
        GrpcConfigKeys.Server.setHost(properties, host);
        GrpcConfigKeys.Server.setPort(properties, port);
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, true);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(ENTRY_LIMIT + (2 << 20)));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 16);
        // The default of 1 MB holds only one full entry, so the next would wait for a window update.
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, seconds(3));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, seconds(60));
        // After failed requests a leader sleeps, and a reply does not wake it. With the default of 5 s, a follower
        // that has returned receives no heartbeats for that long and loses its leader.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 500ms," + Integer.MAX_VALUE);
    }

    private static void log(RaftProperties properties, NodeConfig.Sync sync) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(ENTRY_LIMIT));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64KB"));
        // Entries stay on the heap until their segment is closed and evicted: those of small ones end young.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("4MB"));
        // FollowerRequestOrder orders appends without another thread, and without waiting for each fsync in turn.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // Else each quiet moment writes and flushes one more entry, which only tells how far was committed.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("32MB"));
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, sync == NodeConfig.Sync.INTERVAL);
    }

    /// Keeps folders as they are named. Ratis would cut them at commas, trim them, and fill in what looks like a
    /// variable.
    private static final class Folders extends RaftProperties {
        private final Map<String, List<File>> folders = new ConcurrentHashMap<>();

        @Override
        public void setFiles(String name, List<File> files) {
            folders.put(name, List.copyOf(files));
        }

        @Override
        public List<File> getFiles(String name, List<File> otherwise) {
            return folders.getOrDefault(name, otherwise);
        }

        @Override
        public void setFile(String name, File file) {
            setFiles(name, List.of(file));
        }

        @Override
        public File getFile(String name, File otherwise) {
            return getFiles(name, List.of(otherwise)).getFirst();
        }
    }

    private static TimeDuration seconds(int seconds) {
        return TimeDuration.valueOf(seconds, TimeUnit.SECONDS);
    }

    private static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
