package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.SmallVolume;
import dev.stationmaster.engine.storage.Ballast;
import dev.stationmaster.engine.storage.WholeFile;
import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Another program takes every byte of a small volume. Runs only with the permission to mount one.
@IntegrationTest
@EnabledOnOs(OS.LINUX)
class FullDiskTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long BALLAST_BYTES = 1L << 20;

    @TempDir
    private Path volume;

    private SmallVolume mounted;

    @BeforeEach
    void mount() {
        mounted = SmallVolume.mount(volume);
    }

    @AfterEach
    void unmount() {
        if (mounted != null) {
            mounted.close();
        }
    }

    @Test
    void aFailedWriteReleasesTheBallastAndIsRetried() throws IOException {
        Path ballast = Files.write(volume.resolve(Ballast.FILE_NAME), new byte[64 * 1024]);
        Path file = Files.createDirectories(volume.resolve("streams/group")).resolve("checkpoint");
        mounted.fill();

        WholeFile.write(file, new byte[10_000]);

        assertThat(file).hasSize(10_000);
        assertThat(ballast).doesNotExist();
        assertThatThrownBy(() -> WholeFile.write(file, new byte[100_000])).isInstanceOf(IOException.class);
        WholeFile.write(file, new byte[20_000]);
        assertThat(file).hasSize(20_000);
    }

    @Test
    void consumingGoesOnAndPublishingResumesWhenThereIsSpace() throws Exception {
        Path ballast = volume.resolve("store").resolve(Ballast.FILE_NAME);
        try (BareBroker broker = BareBroker.start(volume.resolve("store"));
                Connection connection = broker.connect()) {
            JetStreamOptions options =
                    JetStreamOptions.builder().requestTimeout(TIMEOUT).build();
            JetStreamManagement management = connection.jetStreamManagement(options);
            JetStream js = connection.jetStream(options);
            management.addStream(
                    StreamConfiguration.builder().name("s").subjects("s").build());
            js.publish("s", new byte[100]);
            await().atMost(TIMEOUT).until(() -> ballast.toFile().length() == BALLAST_BYTES);

            mounted.fill();
            // More than the log has allocated ahead.
            for (int i = 0; i < 80; i++) {
                management.addOrUpdateConsumer(
                        "s",
                        ConsumerConfiguration.builder()
                                .durable("d")
                                .description(i + "x".repeat(4000))
                                .build());
            }
            List<Message> messages =
                    js.subscribe(null, PullSubscribeOptions.bind("s", "d")).fetch(1, TIMEOUT);
            messages.getFirst().ackSync(TIMEOUT);
            assertThat(management.getConsumerInfo("s", "d").getAckFloor().getStreamSequence())
                    .isEqualTo(1);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> js.publish("s", new byte[100]))
                            .isInstanceOf(JetStreamApiException.class));

            mounted.free();
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> js.publish("s", new byte[100]), Objects::nonNull);
            await().atMost(TIMEOUT).until(() -> ballast.toFile().length() == BALLAST_BYTES);
        }
    }
}
