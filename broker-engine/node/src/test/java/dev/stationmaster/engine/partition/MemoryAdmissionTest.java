package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.MemoryPressure;
import dev.stationmaster.engine.group.MemoryStatus;
import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class MemoryAdmissionTest {
    private static final GroupMachine.Factory MACHINES = DataMachine.factory(RecordingSide.Deaf::new);
    private static final byte[] NONE = new byte[0];
    private static final long LIMIT = 1 << 20;
    private static final long MANY = 7;
    private static final long FEW = 8;

    @TempDir
    private Path directory;

    private GroupId group = new GroupId("r1-1");
    private int origin = 1;

    @Test
    void refusesNewSubjectsThenAllMessagesAndAcceptsAgainAfterAPurge() {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            cluster.memoryLimits.put(1, LIMIT);
            cluster.start(1, MACHINES);
            createStreams(cluster);

            assertThat(publishUntilRefused(cluster, i -> new Append(MANY, subject(i), NONE, NONE)))
                    .isEqualTo("insufficient resources: streams on node 1 use 1 MiB of memory (limit 1 MiB), so new"
                            + " subjects are rejected; purge or delete streams, or raise the broker's heap (-Xmx)");
            assertThat(propose(cluster, new Append(MANY, "m.large", NONE, new byte[1 << 20])))
                    .isInstanceOf(Outcome.Refused.class);
            OriginCopy copy = new OriginCopy("elsewhere", 1, 0, 1);
            assertThat(propose(cluster, new PartitionCommand.AppendCopy(MANY, copy, "m.copy", NONE, NONE)))
                    .isInstanceOf(Outcome.Refused.class);
            assertThat(propose(cluster, new Append(MANY, subject(0), NONE, NONE)))
                    .isInstanceOf(Outcome.Stored.class);
            assertThat(propose(cluster, new Append(FEW, "f.new", NONE, NONE))).isInstanceOf(Outcome.Stored.class);

            assertThat(publishUntilRefused(cluster, i -> new Append(MANY, subject(0), id(i), NONE)))
                    .contains("so messages are rejected");
            assertThat(cluster.nodes.get(1).tryRefuseForMemory(group)).isNotNull();
            assertThat(cluster.nodes.get(1).memory().refusals()).isPositive();

            long used = status(cluster, 1).usedBytes();
            cluster.stop(1);
            cluster.start(1, MACHINES);
            cluster.awaitLeader(group);
            assertThat(propose(cluster, new PartitionCommand.DeleteMessage(MANY, 1, false)))
                    .isInstanceOf(Outcome.Done.class);
            assertThat(status(cluster, 1).usedBytes()).isBetween(used - used / 20, used + used / 20);

            assertThat(propose(cluster, new PartitionCommand.PurgeStream(MANY, "", 0, 0)))
                    .isInstanceOf(Outcome.Done.class);
            assertThat(propose(cluster, new Append(MANY, "m.new", NONE, NONE))).isInstanceOf(Outcome.Stored.class);
            assertThat(cluster.nodes.get(1).memory().problem()).isEmpty();

            propose(cluster, new PartitionCommand.DeleteStream(MANY));
            propose(cluster, new PartitionCommand.DeleteStream(FEW));
            assertThat(status(cluster, 1).usedBytes()).isZero();
        }
    }

    @Test
    void aLeaderRefusesWhatAFollowerHasNoMemoryFor() {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            List.of(1, 2, 3).forEach(node -> cluster.memoryLimits.put(node, LIMIT));
            cluster.startAll(MACHINES);
            GroupId shared = new GroupId("r3-1");
            group = shared;
            createStreams(cluster);
            int follower = await().atMost(Duration.ofSeconds(60))
                                    .until(() -> cluster.nodes.get(1).leader(shared), leader -> leader != 0)
                            % 3
                    + 1;

            group = new GroupId("r1-" + follower);
            origin = follower;
            createStreams(cluster);
            publishUntilRefused(cluster, i -> new Append(MANY, subject(i), NONE, NONE));
            publishUntilRefused(cluster, i -> new Append(MANY, subject(0), id(i), NONE));

            group = shared;
            origin = follower % 3 + 1;
            assertThat(status(cluster, origin).pressure()).isEqualTo(MemoryPressure.NONE);
            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            propose(cluster, new Append(FEW, "f", NONE, NONE)) instanceof Outcome.Refused(var error)
                                    && error.description().contains("streams on node " + follower));

            cluster.nodes
                    .get(follower)
                    .propose(new GroupId("r1-" + follower), new PartitionCommand.DeleteStream(MANY), _ -> {});
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> propose(cluster, new Append(FEW, "f", NONE, NONE)) instanceof Outcome.Stored);
        }
    }

    private void createStreams(TestCluster cluster) {
        for (long id : List.of(MANY, FEW)) {
            var create = new PartitionCommand.CreateStream(id, StreamConfig.of("s" + id, List.of(">")));
            await().pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> propose(cluster, create) instanceof Outcome.Done);
        }
    }

    /// Publishes in rounds that each take a few percent of the limit, and at most several times the limit.
    ///
    /// @return the description of the refusal
    private String publishUntilRefused(TestCluster cluster, IntFunction<Append> message) {
        for (int i = 0; i < 50_000; i++) {
            if (i % 100 < 99) {
                cluster.nodes.get(origin).propose(group, message.apply(i), _ -> {});
            } else if (propose(cluster, message.apply(i)) instanceof Outcome.Refused(var error)) {
                assertThat(error.errorCode()).isEqualTo(JetStreamErrors.INSUFFICIENT_RESOURCES.errorCode());
                return error.description();
            }
        }
        throw new AssertionError("nothing was refused");
    }

    private Outcome propose(TestCluster cluster, PartitionCommand command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        cluster.nodes.get(origin).propose(group, command, outcome::complete);
        return outcome.orTimeout(60, TimeUnit.SECONDS).join();
    }

    private static MemoryStatus status(TestCluster cluster, int node) {
        return cluster.nodes.get(node).memory().status();
    }

    private static String subject(int number) {
        return "m." + "device".repeat(15) + "." + number;
    }

    private static byte[] id(int number) {
        return ("NATS/1.0\r\nNats-Msg-Id: " + number + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    }
}
