package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@IntegrationTest
class FeatureLevelStartTest {
    @TempDir
    Path store;

    @Test
    void newBrokerHasTheLevelAndRefusesAHigherOneWithoutChangingItsData() throws Exception {
        try (BareBroker broker = BareBroker.start(store)) {
            URI varz = URI.create("http://127.0.0.1:" + broker.monitorPort() + "/varz");
            try (InputStream page = varz.toURL().openStream()) {
                assertThat(JsonMapper.shared()
                                .readTree(page)
                                .requiredAt("/jetstream/stats/feature_level")
                                .asInt())
                        .isEqualTo(FeatureLevel.SUPPORTED);
            }
            try (Connection connection = broker.connect()) {
                connection
                        .jetStreamManagement()
                        .addStream(StreamConfiguration.builder().name("s").build());
                connection.jetStream().publish("s", new byte[1]);
            }
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(() -> metaCheckpoint().isPresent());
        }
        raiseStoredLevel();
        Map<Path, Integer> before = contents();

        assertThat(UnsupportedFormatException.find(catchThrowable(() -> BareBroker.start(store))))
                .hasValueSatisfying(
                        refusal -> assertThat(refusal).hasMessageContaining("level " + (FeatureLevel.SUPPORTED + 1)));
        assertThat(contents()).isEqualTo(before);
    }

    private Optional<Path> metaCheckpoint() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(path -> path.endsWith("meta/checkpoint")).findFirst();
        }
    }

    private void raiseStoredLevel() throws IOException {
        CheckpointFile file = new CheckpointFile(metaCheckpoint().orElseThrow().getParent());
        CheckpointFile.Content content = file.read().orElseThrow();
        byte[] image = content.image();
        // Version and level, revision and partial commands (none), index and length, then the JSON.
        int json = new String(image, StandardCharsets.ISO_8859_1).indexOf("{\"nextId\"");
        image[json - 4 - 8 - 1 - 8 - 1]++;
        file.write(content.term(), content.index(), image);
    }

    /// Of checkpoints and segments.
    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.endsWith("checkpoint") || file.toString().endsWith(".seg")) {
                    hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return hashes;
    }
}
