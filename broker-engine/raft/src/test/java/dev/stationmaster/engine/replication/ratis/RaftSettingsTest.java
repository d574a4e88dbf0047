package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.engine.NodeConfig;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.retry.MultipleLinearRandomRetry;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Error;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Exception;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftSettingsTest {
    @Test
    void theGrpcOfRatisLogsWarningsButNoNotices() {
        RaftSettings.of(config(Path.of("/data").toAbsolutePath()), 1);

        Logger startup = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.netty.TcpMetrics");
        assertThat(startup.isLoggable(Level.INFO)).isFalse();
        assertThat(startup.isLoggable(Level.WARNING)).isTrue();
    }

    @Test
    void aReplyToADeadPeerIsNotLoggedButOtherStreamErrorsAre() {
        RaftSettings.of(config(Path.of("/data").toAbsolutePath()), 1);

        Filter filter = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.netty.NettyServerHandler")
                .getFilter();
        assertThat(filter.isLoggable(streamError(Http2Error.STREAM_CLOSED))).isFalse();
        assertThat(filter.isLoggable(streamError(Http2Error.PROTOCOL_ERROR))).isTrue();
    }

    private static LogRecord streamError(Http2Error error) {
        LogRecord record = new LogRecord(Level.WARNING, "Stream Error");
        record.setThrown(Http2Exception.streamError(1, error, "Stream closed before write could take place"));
        return record;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Meier, Hans", "${user.home}", "100 $ {a,b} %20 #1; 'x' \"y\"", "Übung", " edge "})
    void aFolderIsKeptAsItIsNamed(String name) {
        assumeFalse(
                OS.WINDOWS.isCurrentOs() && (name.contains("\"") || name.endsWith(" ")), "Windows has no such name");
        Charset fileNames = Charset.forName(System.getProperty("sun.jnu.encoding"));
        assumeTrue(fileNames.newEncoder().canEncode(name), "needs a UTF-8 locale");
        Path directory = Path.of("/data").toAbsolutePath().resolve(name);
        RaftProperties properties = RaftSettings.of(config(directory), 1);
        assertThat(RaftServerConfigKeys.storageDir(properties))
                .containsExactly(directory.resolve("raft/none").toFile());
        assertThat(RaftServerConfigKeys.removedGroupsDir(properties))
                .isEqualTo(directory.resolve("raft/removed").toFile());
    }

    @ParameterizedTest
    @CsvSource({"3, 300, 300, 300", "3, 2000, 2000, 300", "3, 100, 100, 100", "1, 2000, 2000, 50"})
    void electionTimeoutsFollowTheConfigurationExceptAtStart(
            int members, long configuredMillis, long minMillis, long firstMinMillis) {
        RaftProperties properties = new RaftProperties();
        RaftSettings.setElectionTimeouts(
                properties, members, NodeConfig.Timeouts.DEFAULT.withElection(Duration.ofMillis(configuredMillis)));
        assertThat(List.of(
                        RaftServerConfigKeys.Rpc.timeoutMin(properties),
                        RaftServerConfigKeys.Rpc.timeoutMax(properties),
                        RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(properties),
                        RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(properties)))
                .map(timeout -> timeout.toLong(TimeUnit.MILLISECONDS))
                .containsExactly(minMillis, 2 * minMillis, firstMinMillis, 2 * firstMinMillis);
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 31, 2_000, 100_000_000})
    void aLeaderRetriesAnUnreachableFollowerWithinASecondButDoesNotSpin(int failures) {
        String policy = RaftServerConfigKeys.Log.Appender.retryPolicy(RaftSettings.of(config(Path.of("/data")), 1));
        RetryPolicy.Action action =
                MultipleLinearRandomRetry.parseCommaSeparated(policy).handleAttemptFailure(() -> failures);
        assertThat(action.getSleepTime().toLong(TimeUnit.MILLISECONDS)).isBetween(100L, 1000L);
    }

    @Test
    void neitherALongSleepNorALostQuorumKeepsAReplicaOutOfElections() {
        RaftProperties properties = RaftSettings.of(config(Path.of("/data")), 1);
        RaftSettings.setElectionTimeouts(properties, 3, NodeConfig.Timeouts.DEFAULT);

        assertThat(RaftServerConfigKeys.closeThreshold(properties).toLong(TimeUnit.DAYS))
                .isGreaterThan(365);
        assertThat(RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(properties)
                        .toLong(TimeUnit.SECONDS))
                .isEqualTo(1);
    }

    private static NodeConfig config(Path directory) {
        return new NodeConfig(
                1,
                "node-1",
                "test",
                "secret",
                directory,
                "127.0.0.1",
                new NodeConfig.Ports(-1, -1, -1, 1, -1),
                List.of(new NodeConfig.Member(1, "disk1", "127.0.0.1", 1, 1, 1)),
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty());
    }
}
