package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackageTimesTest {
    private static final FileTime BUILT = FileTime.from(Instant.parse("2026-06-01T12:00:00Z"));
    private static final FileTime SHIFTED = FileTime.from(Instant.parse("2026-06-01T10:00:00Z"));
    private static final List<String> FILES = List.of("a.jar", "b.jar", "node.aot", "postgres-template.zip");
    private static final PackageTimes.TimeSetter READ_ONLY = (file, _) -> {
        throw new AccessDeniedException(file.toString());
    };

    @TempDir
    Path root;

    private Path app;

    @BeforeEach
    void install() throws IOException {
        app = Files.createDirectory(root.resolve("app"));
        for (String name : FILES) {
            write(app.resolve(name), "content", BUILT);
        }
        PackageTimes.write(app);
        for (String name : FILES) {
            Files.setLastModifiedTime(app.resolve(name), SHIFTED);
        }
    }

    @Test
    void restoresOnlyTheRecordedFilesAndOnlyOnce() throws IOException {
        Path usersJar = write(app.resolve("driver.jar"), "content", SHIFTED);
        // As after an interrupted restore.
        Files.setLastModifiedTime(app.resolve("a.jar"), BUILT);

        assertThat(restore()).isEmpty();

        assertAllHave(BUILT);
        assertThat(Files.getLastModifiedTime(usersJar)).isEqualTo(SHIFTED);
        assertThat(PackageTimes.restore(app, READ_ONLY)).isEmpty();
    }

    @Test
    void aChangedJarOfTheSameSizeDoesNotGetTheTimeOfTheCaches() throws IOException {
        write(app.resolve("b.jar"), "patched", SHIFTED);

        assertThat(restore().orElseThrow()).contains("b.jar differs from the file in the package");
        assertAllHave(SHIFTED);
    }

    @Test
    void aReadOnlyInstallationIsReportedWithARemedy() {
        assertThat(PackageTimes.restore(app, READ_ONLY).orElseThrow())
                .contains(app.toString(), "permission denied", "once as a user who can write there");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkIsNotFollowed() throws IOException {
        Path outside = Files.move(app.resolve("b.jar"), root.resolve("b.jar"));
        Files.createSymbolicLink(app.resolve("b.jar"), outside);

        assertThat(restore().orElseThrow()).contains("b.jar differs");
        assertAllHave(SHIFTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ../a.jar", "", "x a.jar"})
    void aDamagedListChangesNothing(String endOfLine) throws IOException {
        Path outside = write(root.resolve("a.jar"), "content", SHIFTED);
        Path list = app.resolve(PackageTimes.FILE_NAME);
        Files.writeString(list, Files.readString(list).replace(" a.jar", endOfLine));

        assertThat(restore().orElseThrow()).contains("times.txt is damaged");
        assertAllHave(SHIFTED);
        assertThat(Files.getLastModifiedTime(outside)).isEqualTo(SHIFTED);
    }

    private Optional<String> restore() {
        return PackageTimes.restore(app, PackageTimes::setTime);
    }

    private void assertAllHave(FileTime time) throws IOException {
        for (String name : FILES) {
            assertThat(Files.getLastModifiedTime(app.resolve(name))).as(name).isEqualTo(time);
        }
    }

    private static Path write(Path file, String content, FileTime time) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(file, content), time);
    }
}
