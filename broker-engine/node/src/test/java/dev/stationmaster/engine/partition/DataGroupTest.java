package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class DataGroupTest {
    private static final GroupId GROUP = new GroupId("r1-1");
    private static final byte[] NONE = new byte[0];

    @TempDir
    Path directory;

    private final AtomicReference<RecordingSide> side = new AtomicReference<>();

    @Test
    void messagesAreStoredAndThereAfterARestart() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            assertThat(propose(
                            cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("orders", List.of("o.>")))))
                    .isEqualTo(Outcome.Done.EMPTY);
            for (int i = 1; i <= 100; i++) {
                assertThat(propose(cluster, append("o.1", "m" + i))).isEqualTo(new Outcome.Stored(i));
            }
            // The publisher is answered first.
            await().atMost(Duration.ofSeconds(60)).until(() -> side.get().heard.contains("stored 100..100"));
            assertThat(side.get().heard).contains("ready", "StreamCreated", "stored 1..1");
            cluster.stop(1);
            start(cluster);
            assertThat(propose(cluster, append("o.2", "m101"))).isEqualTo(new Outcome.Stored(101));
            StoredMessage message = side.get().ask(() -> {
                PartitionView partition = side.get().streams.named("orders");
                return partition == null ? null : partition.load(57);
            });
            assertThat(new String(message.payload(), StandardCharsets.UTF_8)).isEqualTo("m57");
        }
    }

    @Test
    void aMessageOfEightMebibytesTravelsInParts() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            propose(cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("big", List.of("b"))));
            byte[] payload = new byte[8 << 20];
            new Random(5).nextBytes(payload);
            byte[] headers = "NATS/1.0\r\nA: b\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            assertThat(propose(cluster, new PartitionCommand.Append(7, "b", headers, payload)))
                    .isEqualTo(new Outcome.Stored(1));
            byte[] exact = new byte[512 * 1024];
            assertThat(propose(cluster, new PartitionCommand.Append(7, "b", NONE, exact)))
                    .isEqualTo(new Outcome.Stored(2));
            StoredMessage stored =
                    side.get().ask(() -> side.get().streams.named("big").load(1));
            assertThat(stored.payload()).isEqualTo(payload);
            assertThat(stored.headers()).isEqualTo(headers);
        }
    }

    @Test
    void aStreamThatIsNotThereRefuses() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            assertThat(propose(cluster, append("o.1", "x")))
                    .isEqualTo(new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND));
        }
    }

    @Test
    void progressThatNobodyTakesIsRefused() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            propose(cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("orders", List.of("o.>"))));
            ConsumerProgress progress = new ConsumerProgress(1, 1, List.of(), List.of(), List.of(), List.of());
            assertThat(propose(cluster, new PartitionCommand.Progress(7, "gone", progress)))
                    .isEqualTo(new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND));
        }
    }

    @Test
    void aMarkedConsumerGoesOnlyIfNobodyTookItUpSince() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            propose(cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("orders", List.of("o.>"))));
            for (String mark : List.of("leaving", "joined")) {
                assertThat(propose(
                                cluster,
                                new PartitionCommand.PutConsumer(
                                        7, "g", Settings.marked("g", mark), PartitionCommand.Action.CREATE_OR_UPDATE)))
                        .isEqualTo(Outcome.Done.EMPTY);
            }
            assertThat(propose(cluster, new PartitionCommand.DeleteMarkedConsumer(7, "g", "leaving")))
                    .isEqualTo(new Outcome.Refused(JetStreamErrors.CONSUMER_NAME_ALREADY_IN_USE));
            assertThat(propose(cluster, new PartitionCommand.DeleteMarkedConsumer(7, "g", "joined")))
                    .isEqualTo(Outcome.Done.EMPTY);
            assertThat(propose(cluster, new PartitionCommand.DeleteMarkedConsumer(7, "g", "joined")))
                    .isEqualTo(new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND));
        }
    }

    @Test
    void onAFullDiskNothingIsStoredWholeInPartsOrAsACopyAndDeletesGoOn() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            propose(cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("orders", List.of("o.>"))));
            assertThat(propose(cluster, append("o.1", "x"))).isEqualTo(new Outcome.Stored(1));
            cluster.nodes.get(1).onDisk(1, true);
            OriginCopy copy = new OriginCopy("elsewhere", 1, 0, 1);
            for (PartitionCommand message : List.of(
                    append("o.1", "whole"),
                    new PartitionCommand.Append(7, "o.1", NONE, new byte[1 << 20]),
                    new PartitionCommand.AppendCopy(7, copy, "o.1", NONE, new byte[10]),
                    new PartitionCommand.AppendCopy(7, copy, "o.1", NONE, new byte[1 << 20]))) {
                assertThat(propose(cluster, message))
                        .isEqualTo(new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES));
            }
            assertThat(propose(cluster, new PartitionCommand.DeleteMessage(7, 1, false)))
                    .isInstanceOf(Outcome.Done.class);
            cluster.nodes.get(1).onDisk(1, false);
            assertThat(propose(cluster, append("o.1", "y"))).isEqualTo(new Outcome.Stored(2));
        }
    }

    @Test
    void aDeletedStreamsFilesGoWithTheNextCheckpoint() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            propose(cluster, new PartitionCommand.CreateStream(7, StreamConfig.of("orders", List.of("o.>"))));
            propose(cluster, append("o.1", "x"));
            Path files = directory.resolve("node-1/streams/r1-1/7");
            assertThat(files).exists();
            assertThat(propose(cluster, new PartitionCommand.DeleteStream(7))).isEqualTo(Outcome.Done.EMPTY);
            cluster.stop(1);
            await().atMost(Duration.ofSeconds(60)).until(() -> !Files.exists(files));
            start(cluster);
            assertThat(propose(cluster, append("o.1", "x")))
                    .isEqualTo(new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND));
        }
    }

    @Test
    void messagesGoByAgeWithoutTraffic() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            StreamConfig config = Configs.withMaxAge(StreamConfig.of("aged", List.of("a")), Duration.ofSeconds(1));
            propose(cluster, new PartitionCommand.CreateStream(9, config));
            propose(cluster, new PartitionCommand.Append(9, "a", NONE, new byte[10]));
            await().atMost(Duration.ofSeconds(60)).until(() -> side.get().ask(() -> messages("aged")) == 0L);
        }
    }

    @Test
    void aRequestReachesTheLeadersSide() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            start(cluster);
            cluster.nodes
                    .get(1)
                    .request(GROUP, new GroupRequest(Message.of("$JS.API.X", NONE), ClientIdentity.ofNode(1)));
            await().atMost(Duration.ofSeconds(60)).until(() -> side.get().heard.contains("request $JS.API.X"));
        }
    }

    private void start(TestCluster cluster) {
        cluster.start(1, DataMachine.factory((context, streams) -> {
            RecordingSide recording = new RecordingSide(context, streams);
            if (context.group().equals(GROUP)) {
                side.set(recording);
            }
            return recording;
        }));
        cluster.awaitLeader(GROUP);
    }

    private static PartitionCommand.Append append(String subject, String text) {
        return new PartitionCommand.Append(7, subject, NONE, text.getBytes(StandardCharsets.UTF_8));
    }

    private static Outcome propose(TestCluster cluster, PartitionCommand command) {
        List<Outcome> outcomes = Collections.synchronizedList(new ArrayList<>());
        cluster.nodes.get(1).propose(GROUP, command, outcomes::add);
        await().pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(60))
                .until(() -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    private long messages(String stream) {
        return side.get().streams.named(stream).stats().messages();
    }
}
