package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.jsapi.archive.UploadedArchive;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Restores what `nats backup account --consumers` wrote for two versions of nats-server; the expected figures are the
/// ones that they reported. `orders` had 27 messages, of which 1 and 2 were purged, 9 erased, and 7 and 27 deleted.
/// `billing` acknowledged up to 8, except 5, which it received twice. `copy` sources `orders`, and `twin` mirrors it.
@IntegrationTest
class NatsBackupTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"2.10.27, stream.tar.s2", "2.15.3, stream.arc.s2"})
    void restoresMessagesConsumersSourcesAndMirrors(String version, String file) throws Exception {
        try (BareBroker broker = BareBroker.start(directory);
                Connection connection = broker.connect()) {
            for (String stream : List.of("orders", "copy", "twin", "KV_settings")) {
                String config = JsonMapper.shared()
                        .readTree(read(version, stream, "backup.json"))
                        .get("config")
                        .toString();
                assertThat(SnapshotClient.restore(connection, stream, config, List.of(read(version, stream, file))))
                        .contains("\"did_create\":true");
            }
            JetStreamManagement streams = connection.jetStreamManagement();
            StreamState state = streams.getStreamInfo("orders").getStreamState();
            assertThat(List.of(
                            state.getMsgCount(),
                            state.getByteCount(),
                            state.getFirstSequence(),
                            state.getLastSequence()))
                    .containsExactly(22L, 301_351L, 3L, 27L);
            MessageInfo eighth = streams.getMessage("orders", 8);
            assertThat(eighth.getData()).asString(UTF_8).isEqualTo("order 8");
            assertThat(eighth.getHeaders().getFirst("N")).isEqualTo("8");
            assertThat(streams.getMessage("orders", 26).getData())
                    .isEqualTo("abc".repeat(100_000).getBytes(UTF_8));
            assertThat(connection.keyValue("settings").get("color").getValueAsString())
                    .isEqualTo("v3");

            ConsumerInfo billing = streams.getConsumerInfo("orders", "billing");
            assertThat(List.of(
                            billing.getAckFloor().getStreamSequence(),
                            billing.getDelivered().getStreamSequence(),
                            billing.getNumAckPending(),
                            billing.getRedelivered(),
                            billing.getNumPending()))
                    .containsExactly(4L, 8L, 1L, 1L, 11L);

            assertThat(connection.jetStream().publish("orders.new", new byte[1]).getSeqno())
                    .isEqualTo(28);
            for (String follower : List.of("copy", "twin")) {
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> streams.getLastMessage(follower, "orders.new") != null);
                assertThat(streams.getStreamInfo(follower).getStreamState().getMsgCount())
                        .as(follower)
                        .isEqualTo(23);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, stream.tar.s2", "2.15.3, stream.arc.s2"})
    void rejectsATruncatedOrAlteredArchive(String version, String file) throws IOException {
        byte[] archive = read(version, "KV_settings", file);
        for (int at = 0; at < archive.length; at += 7) {
            assertRejected(Arrays.copyOf(archive, at));
        }
        // Only literal text is altered: another copy offset into a run of padding would decompress to the same bytes.
        byte[] altered = archive.clone();
        altered[new String(archive, ISO_8859_1).indexOf("color")] ^= 1;
        assertRejected(altered);
    }

    private void assertRejected(byte[] archive) throws IOException {
        Path file = Files.write(directory.resolve("archive"), archive);
        assertThatIOException()
                .isThrownBy(() -> UploadedArchive.open(file, StreamConfig.of("any", List.of("any")))
                        .close());
    }

    private static byte[] read(String version, String stream, String file) throws IOException {
        try (InputStream in =
                NatsBackupTest.class.getResourceAsStream("/nats-backups/" + version + "/" + stream + "/" + file)) {
            return in.readAllBytes();
        }
    }
}
