package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerStart;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.partition.StreamArchive;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.Subscription;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.nats.client.api.StreamState;
import io.nats.client.impl.Headers;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Streams kept as archives and restored, chunk by chunk as management tools do it.
@IntegrationTest
class BareSnapshotTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;
    private static JetStream js;
    private static JetStreamManagement jsm;

    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        js = connection.jetStream();
        jsm = connection.jetStreamManagement();
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @Test
    void aRestoreLeavesOtherFilesInItsFolder() throws Exception {
        Path dump = Files.writeString(
                Files.createDirectories(store.resolve("restore")).resolve("dump.sql"), "mine");
        SnapshotClient.restore(connection, "EMPTY", "{\"name\":\"EMPTY\"}", List.of());
        assertThat(dump).hasContent("mine");
    }

    private static String call(String subject, String body) throws Exception {
        Message answer = connection.request("$JS.API." + subject, body.getBytes(StandardCharsets.UTF_8), PATIENCE);
        return answer == null ? "(no answer)" : new String(answer.getData(), StandardCharsets.UTF_8);
    }

    private static List<byte[]> snapshot(String stream, String more) throws Exception {
        String inbox = connection.createInbox();
        assertThat(call("STREAM.SNAPSHOT." + stream, "{\"deliver_subject\":\"" + inbox + "\"" + more + "}"))
                .contains("stream_snapshot_response", "\"config\"", "\"state\"");
        // Only now, as the nats command does.
        Subscription chunks = connection.subscribe(inbox);
        List<byte[]> archive = new ArrayList<>();
        while (true) {
            Message chunk = chunks.nextMessage(PATIENCE);
            assertThat(chunk).isNotNull();
            if (chunk.getData().length == 0) {
                assertThat(chunk.isStatusMessage()).isFalse();
                return archive;
            }
            archive.add(chunk.getData());
            connection.publish(chunk.getReplyTo(), null);
        }
    }

    private static String restore(String stream, String config, List<byte[]> archive) throws Exception {
        return SnapshotClient.restore(connection, stream, config, archive);
    }

    @Test
    void aRestoredStreamIsAsItWas() throws Exception {
        StreamConfiguration config =
                StreamConfiguration.builder().name("kept").subjects("kept.>").build();
        jsm.addStream(config);
        for (int i = 1; i <= 50; i++) {
            js.publish("kept." + i % 3, new Headers().add("N", "" + i), ("m" + i).getBytes());
        }
        js.publish("kept.large", new byte[700_000]);
        jsm.deleteMessage("kept", 7);
        jsm.deleteMessage("kept", 51);
        js.publish("kept.large", new byte[800_000]);
        jsm.deleteMessage("kept", 1);
        var pull = js.subscribe(
                "kept.>", PullSubscribeOptions.builder().durable("c").build());
        for (Message message : pull.fetch(10, PATIENCE)) {
            if (message.metaData().streamSequence() != 5) {
                message.ackSync(PATIENCE);
            }
        }
        StreamState before = jsm.getStreamInfo("kept").getStreamState();
        ConsumerInfo consumer = jsm.getConsumerInfo("kept", "c");
        MessageInfo ninth = jsm.getMessage("kept", 9);
        List<byte[]> archive = snapshot("kept", ",\"chunk_size\":2048");
        assertThat(archive.getFirst()).asString(StandardCharsets.ISO_8859_1).startsWith("\u00ff\6\0\0sNaPpY");
        assertThat(archive).hasSizeGreaterThan(5);
        assertThat(restore("kept2", "{\"name\":\"kept2\",\"subjects\":[\"other.>\"]}", archive))
                .contains("stream_create_response", "\"did_create\":true");
        jsm.deleteStream("kept");
        assertThat(restore("kept", config.toJson(), archive)).contains("\"did_create\":true");

        StreamInfo restored = jsm.getStreamInfo("kept");
        StreamState after = restored.getStreamState();
        assertThat(after.getMsgCount()).isEqualTo(before.getMsgCount());
        assertThat(after.getByteCount()).isEqualTo(before.getByteCount());
        assertThat(after.getFirstSequence()).isEqualTo(before.getFirstSequence());
        assertThat(after.getLastSequence()).isEqualTo(before.getLastSequence());
        assertThat(after.getFirstTime()).isEqualTo(before.getFirstTime());
        assertThat(after.getDeletedCount()).isEqualTo(before.getDeletedCount());
        MessageInfo again = jsm.getMessage("kept", 9);
        assertThat(again.getData()).isEqualTo(ninth.getData());
        assertThat(again.getTime()).isEqualTo(ninth.getTime());
        assertThat(again.getHeaders().getFirst("N")).isEqualTo("9");
        ConsumerInfo back = jsm.getConsumerInfo("kept", "c");
        assertThat(back.getAckFloor().getStreamSequence())
                .isEqualTo(consumer.getAckFloor().getStreamSequence());
        assertThat(back.getNumAckPending()).isEqualTo(consumer.getNumAckPending());
        assertThat(back.getNumPending()).isEqualTo(consumer.getNumPending());
        assertThat(js.publish("kept.1", new byte[1]).getSeqno()).isEqualTo(before.getLastSequence() + 1);
        assertThat(restored.getConfiguration().getSealed()).isFalse();
    }

    /// The `nats` command receives all responses through one wildcard subscription, which also matches the chunks.
    @Test
    void aWildcardSubscriptionAloneDelaysTheSnapshot() throws Exception {
        jsm.addStream(
                StreamConfiguration.builder().name("late").subjects("late").build());
        js.publish("late", "payload".getBytes());
        Subscription responses = connection.subscribe("inbox.late.*");
        long start = System.nanoTime();
        call("STREAM.SNAPSHOT.late", "{\"deliver_subject\":\"inbox.late.chunks\"}");

        assertThat(responses.nextMessage(PATIENCE).getData()).isNotEmpty();
        // The broker first waits 2 s for a literal subscription. A slow machine only adds to that.
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aBackupThatPausesLongerThanTheNatsFlowTimeoutCompletes() throws Exception {
        jsm.addStream(
                StreamConfiguration.builder().name("slow").subjects("slow").build());
        for (int i = 0; i < 12; i++) {
            js.publish("slow", new byte[900_000]);
        }
        Subscription chunks = connection.subscribe(connection.createInbox());
        call(
                "STREAM.SNAPSHOT.slow",
                "{\"format\":\"stationmaster\",\"deliver_subject\":\"" + chunks.getSubject() + "\"}");
        Thread.sleep(2500);

        long bytes = 0;
        Message chunk;
        while ((chunk = chunks.nextMessage(PATIENCE)).getData().length > 0) {
            bytes += chunk.getData().length;
            connection.publish(chunk.getReplyTo(), null);
        }
        assertThat(bytes).isGreaterThan(12 * 900_000);
    }

    @Test
    void aConsumerLargerThanALogEntryIsRestored() throws Exception {
        int pending = 70_000;
        ConsumerState state = ConsumerState.create(Settings.consumer("c"), 1, ConsumerStart.at(1));
        List<ConsumerProgress.Delay> delays = LongStream.rangeClosed(1, pending)
                .mapToObj(sequence -> new ConsumerProgress.Delay(sequence, Long.MAX_VALUE / 2))
                .toList();
        state.apply(
                new ConsumerProgress(pending, pending, List.of(), List.of(), delays, List.of()),
                (from, to, action) -> LongStream.rangeClosed(from, to).forEach(action),
                pending,
                _ -> true,
                _ -> {},
                false);
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        state.write(new DataOutputStream(image));
        assertThat(image.size()).isGreaterThan(ReplicatedLog.ENTRY_BYTES_MAX);
        StreamArchive.Writer writer = new StreamArchive.Writer();
        byte[] head = writer.head(new StreamArchive.Head(
                StreamConfig.of("wide", List.of("wide")),
                pending + 1,
                pending,
                1,
                Map.of(),
                List.of(image.toByteArray())));

        assertThat(restore("wide", "{\"name\":\"wide\"}", List.of(head, writer.end())))
                .contains("\"did_create\":true");
        assertThat(jsm.getConsumerInfo("wide", "c").getDelivered().getConsumerSequence())
                .isEqualTo(pending);
    }

    @Test
    void whatCannotBeRestoredLeavesNothing() throws Exception {
        jsm.addStream(
                StreamConfiguration.builder().name("whole").subjects("whole").build());
        js.publish("whole", "payload".getBytes());
        List<byte[]> archive = snapshot("whole", "");
        assertThat(call("STREAM.RESTORE.whole", "{\"config\":{\"name\":\"whole\"},\"state\":{}}"))
                .contains("10130");
        assertThat(call("STREAM.RESTORE.x", "{\"config\":{\"name\":\"y\"},\"state\":{}}"))
                .contains("10056");
        jsm.deleteStream("whole");
        byte[] damaged = archive.getFirst().clone();
        damaged[damaged.length - 12] ^= 1;
        assertThat(restore("whole", "{\"name\":\"whole\"}", List.of(damaged))).contains("10062");
        assertThat(restore("whole", "{\"name\":\"whole\"}", List.of("nonsense, nonsense".getBytes())))
                .contains("10062");
        assertThat(jsm.getStreamNames()).doesNotContain("whole");
        assertThat(restore("whole", "{\"name\":\"whole\"}", archive)).contains("\"did_create\":true");
        assertThat(call("STREAM.SNAPSHOT.whole", "")).contains("10003");
        assertThat(call("STREAM.SNAPSHOT.whole", "{\"deliver_subject\":\"a b\"}"))
                .contains("10015");
        assertThat(call("STREAM.SNAPSHOT.none", "{\"deliver_subject\":\"a\"}")).contains("10059");
    }

    @Test
    void anArchiveWithAnyFlippedByteIsRefused() throws Exception {
        jsm.addStream(
                StreamConfiguration.builder().name("flip").subjects("flip").build());
        js.publish("flip", new Headers().add("N", "1"), "payload".getBytes());
        js.subscribe("flip", PullSubscribeOptions.builder().durable("c").build())
                .fetch(1, PATIENCE);
        byte[] archive = join(snapshot("flip", ",\"format\":\"stationmaster\""));
        jsm.deleteStream("flip");
        for (int i = 0; i < archive.length; i++) {
            byte[] damaged = archive.clone();
            damaged[i] ^= (byte) (1 << i % 8);
            assertThat(restore("flip", "{\"name\":\"flip\"}", List.of(damaged)))
                    .as("byte %d of %d", i, archive.length)
                    .contains("10062");
        }
        byte[] cut = Arrays.copyOf(archive, archive.length - 1);
        assertThat(restore("flip", "{\"name\":\"flip\"}", List.of(cut))).contains("10062");
        byte[] longer = Arrays.copyOf(archive, archive.length + 1);
        assertThat(restore("flip", "{\"name\":\"flip\"}", List.of(longer))).contains("10062");
        assertThat(jsm.getStreamNames()).doesNotContain("flip");
    }

    private static byte[] join(List<byte[]> chunks) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        chunks.forEach(whole::writeBytes);
        return whole.toByteArray();
    }
}
