package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonFileTest {
    record Settings(String name) {}

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileSavedByAnEditorIsRead(Charset encoding) throws IOException {
        Path file = Files.write(file(), "\uFEFF{\r\n\"name\": \"Gävle\"}\r\n\r\n".getBytes(encoding));
        assertThat(JsonFile.read(file, Settings.class)).contains(new Settings("Gävle"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"// why\n{\"name\": \"a//#\"} /* end */", "{\"name\": \"a//#\", # why\n}"})
    void commentsAndTrailingCommasAreAccepted(String text) throws IOException {
        assertThat(JsonFile.read(Files.writeString(file(), text), Settings.class))
                .contains(new Settings("a//#"));
    }

    @Test
    void anotherEncodingIsNamedAsTheCause() throws IOException {
        Path file = Files.write(file(), "{\"name\": \"Gävle\"}".getBytes(Charset.forName("windows-1252")));
        assertThatThrownBy(() -> JsonFile.read(file, Settings.class)).hasMessageContaining("not valid UTF-8");
    }

    @Test
    void aSyntaxErrorNamesTheLineButNotTheContent() throws IOException {
        Path file = Files.writeString(file(), "{\n\n\"name\": hunter2}");
        assertThatThrownBy(() -> JsonFile.read(file, Settings.class))
                .hasMessageContaining("line 3")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void anOversizedFileIsRejectedWithTheLimit() throws IOException {
        Path file = Files.write(file(), new byte[1_200_000]);
        assertThatThrownBy(() -> JsonFile.read(file, Settings.class)).hasMessageContainingAll("1,200,000", "1,048,576");
    }

    private Path file() {
        return directory.resolve("cluster.json");
    }
}
