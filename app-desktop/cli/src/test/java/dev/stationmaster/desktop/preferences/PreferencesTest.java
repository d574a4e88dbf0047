package dev.stationmaster.desktop.preferences;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PreferencesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "windows-1252"})
    void aFileSavedByAnEditorIsRead(Charset encoding) throws IOException {
        String text = (encoding.name().startsWith("UTF") ? "\uFEFF" : "") + "folder=Données\r\n\r\n";
        Path file = Files.write(directory.resolve("console.properties"), text.getBytes(encoding));
        assertThat(Preferences.read(file).get("folder", "")).isEqualTo("Données");
    }

    @Test
    void anOversizedFileIsIgnored() throws IOException {
        Path file = Files.writeString(directory.resolve("console.properties"), "tone=DARK\n");
        try (RandomAccessFile grown = new RandomAccessFile(file.toFile(), "rw")) {
            grown.setLength((16 << 20) + 1);
        }
        assertThat(Preferences.read(file).get("tone", "default")).isEqualTo("default");
    }

    @ParameterizedTest
    @CsvSource({"LINUX, XDG_CONFIG_HOME, stationmaster", "WINDOWS, APPDATA, Stationmaster"})
    void theSystemsVariableNamesTheDirectory(OperatingSystem system, String variable, String name) {
        assertThat(Preferences.usualFile(system, Map.of(variable, "/settings")))
                .hasParentRaw(Path.of("/settings", name));
    }
}
