package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.Member;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyFileTest {
    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void copyFixture() throws IOException {
        file = directory.resolve("topology.json");
        try (InputStream in = getClass().getResourceAsStream("/topology-1/topology.json")) {
            Files.copy(in, file);
        }
    }

    @Test
    void theStoredFileOfVersionOneIsRead() {
        List<Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> new Member(node, "a" + node, "127.0.0.1", 6665 + node, 7000 + node, 8000 + node))
                .toList();
        assertThat(TopologyFile.read(directory)).contains(new Topology(8, members, 3, 1, ScalePhase.DRAINING, true));
    }

    @ParameterizedTest
    @CsvSource({"DRAINING,CLEANING_UP,SM-DATA", "],},SM-DATA", "\"version\":1,\"version\":2,SM-DATA-VERSION"})
    void anAlteredOrNewerFileIsRefused(String text, String replacement, String code) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, replacement));
        assertThatThrownBy(() -> TopologyFile.read(directory))
                .isInstanceOfSatisfying(
                        StartFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }
}
