package dev.stationmaster.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigPathsTest {
    @TempDir
    Path directory;

    @Test
    void aTildeIsExpanded() throws IOException {
        assertThat(read("jetstream { store_dir: \"~/store\" }").toString())
                .contains(UserPaths.home().resolve("store").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"store_dir: \"~bob/x\"", "tls { cert_file: \"~bob/x\" }", "include \"~bob/x\""})
    void anInvalidPathIsReportedWithItsLine(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("broker.conf, line 1", "only ~ is expanded");
    }

    private BareConfig read(String text) throws IOException {
        return BareConfigFile.read(Files.writeString(directory.resolve("broker.conf"), text), Map.of());
    }
}
