package dev.stationmaster.desktop.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosticsBundleTest {
    @Test
    void aFailedSaveKeepsTheExistingFileAndLeavesNoOther(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("diagnostics.zip"), "earlier");
        DiagnosticsBundle bundle = new DiagnosticsBundle(new Redactor(Set.of(), Map.of()), List.of());
        bundle.addJson("n".repeat(70_000), "A name that is too long for a zip file", Map.of());

        assertThatIllegalArgumentException().isThrownBy(() -> bundle.save(file));

        assertThat(file).hasContent("earlier");
        assertThat(folder.toFile().list()).containsExactly("diagnostics.zip");
    }
}
