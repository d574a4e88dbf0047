package dev.stationmaster.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiBaselineTest {
    private static final String RECORDED = "b integer\nc string\n";

    private Path file;

    @BeforeEach
    void writeBaseline(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("api.txt"), RECORDED);
    }

    @Test
    void additionsPassAndAreWrittenOnlyWhenRecording() throws IOException {
        List<String> offered = List.of("c string", "b integer", "a boolean");
        new ApiBaseline(file, false).assertKeptBy(offered);
        assertThat(Files.readString(file)).isEqualTo(RECORDED);
        new ApiBaseline(file, true).assertKeptBy(offered);
        assertThat(Files.readString(file)).isEqualTo("a boolean\n" + RECORDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedLineFailsAndStaysInTheFile(boolean isRecording) throws IOException {
        ApiBaseline baseline = new ApiBaseline(file, isRecording);
        assertThatThrownBy(() -> baseline.assertKeptBy(List.of("b string", "c string")))
                .hasMessageEndingWith(":\n  b integer");
        assertThat(Files.readString(file)).isEqualTo(RECORDED);
    }

    @Test
    void emptyBaselineFails() throws IOException {
        ApiBaseline baseline = new ApiBaseline(Files.writeString(file, ""), false);
        assertThatThrownBy(() -> baseline.assertKeptBy(List.of("a"))).hasMessageContaining("is empty");
    }
}
