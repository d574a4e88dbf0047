package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {
    @TempDir
    Path parent;

    @Test
    void anExistingDirectoryIsNeverTakenOver() {
        assertThatThrownBy(() -> TemporaryDirectory.create(new DataDirectory(parent)))
                .hasMessageContaining("file already exists");
    }

    @Test
    void tmpdirNamesTheParent() {
        assertThat(TemporaryDirectory.choose(Map.of("TMPDIR", parent.toString()))
                        .root())
                .hasParentRaw(parent);
        assertThat(TemporaryDirectory.choose(Map.of("TMPDIR", "")).root())
                .hasParentRaw(Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
        assertThatThrownBy(() -> TemporaryDirectory.choose(Map.of("TMPDIR", "~bob/tmp")))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("Invalid TMPDIR");
    }

    @Test
    void onlyAbandonedDirectoriesAreRemoved() throws IOException {
        DataDirectory abandoned = abandoned();
        DataDirectory running = choose();
        TemporaryDirectory held = TemporaryDirectory.create(running);
        DataDirectory beingCreated = choose();
        Files.createDirectory(beingCreated.root());
        DataDirectory reused = abandoned();
        reused.create();

        try (var _ = DataLock.take(reused)) {
            removeAbandoned();
        }

        assertThat(abandoned.root()).doesNotExist();
        assertThat(running.root()).exists();
        assertThat(beingCreated.root()).exists();
        assertThat(reused.root().resolve("messages")).exists();
        held.remove();
        assertThat(running.root()).doesNotExist();
    }

    @Test
    void aSavedCopyIsKept() throws IOException {
        Path original = abandoned().root();
        Path copy = Files.move(original, parent.resolve(original.getFileName() + ".saved"));

        removeAbandoned();

        assertThat(copy.resolve("messages")).exists();
    }

    @Test
    void aClusterOnAnAbandonedDirectoryIsAnOrdinaryOne() throws IOException {
        DataDirectory own = choose();
        TemporaryDirectory directory = TemporaryDirectory.create(own);

        assertThat(TemporaryDirectory.isTemporary(own)).isTrue();
        assertThat(TemporaryDirectory.isTemporary(abandoned())).isFalse();
        directory.remove();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void linksAreNotFollowed() throws IOException {
        Path kept = Files.move(abandoned().root(), parent.resolve("kept"));
        Files.createSymbolicLink(choose().root(), kept);
        Path abandoned = abandoned().root();
        Files.createSymbolicLink(abandoned.resolve("postgres-bin"), kept);

        removeAbandoned();

        assertThat(abandoned).doesNotExist();
        assertThat(kept.resolve("messages")).exists();
        assertThat(TemporaryDirectory.isTemporary(new DataDirectory(kept))).isFalse();
    }

    @Test
    void theDirectoryOfAnotherUserIsKept() throws IOException {
        Path foreign = abandoned().root();
        // Only root can give a file away; for others, the system refuses the deletion too.
        boolean isForeign = OperatingSystem.current().isRoot();
        if (isForeign) {
            Files.setAttribute(foreign, "unix:uid", 12_345);
        }

        removeAbandoned();

        assertThat(Files.exists(foreign)).isEqualTo(isForeign);
    }

    private DataDirectory choose() {
        return TemporaryDirectory.choose(Map.of("TMPDIR", parent.toString()));
    }

    private DataDirectory abandoned() throws IOException {
        DataDirectory data = choose();
        Files.writeString(
                Files.createDirectory(data.root()).resolve("temporary.lock"),
                data.root().getFileName().toString());
        Files.writeString(data.root().resolve("messages"), "stored");
        return data;
    }

    private void removeAbandoned() {
        DataDirectory own = choose();
        TemporaryDirectory directory = TemporaryDirectory.create(own);
        TemporaryDirectory.removeAbandonedSiblings(own);
        directory.remove();
    }
}
