package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.Release;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "files that are open cannot be replaced")
class InstallationTest {
    @TempDir
    Path directory;

    @Test
    void aHeldReleaseOutlivesJarsThatAreReplacedOrRenamed() throws IOException {
        Path ours = install(directory.resolve("ours.jar"), "1.0.0");
        Path library = Files.writeString(directory.resolve("library.jar"), "old");
        byte[] before = Files.readAllBytes(ours);
        Installation installation = new Installation(ours + File.pathSeparator + library);
        OwnedDirectory refuge = OwnedDirectory.create(directory.resolve("run")).resolve("kept");
        try (HeldRelease held = installation.hold(refuge)) {
            assertThat(held.classPath()).containsExactly(ours, library);
            assertThat(refuge.path()).doesNotExist();

            install(ours, "2.0.0");
            Files.delete(library);
            Path another = Files.writeString(directory.resolve("another.jar"), "new");

            assertThat(held.classPath().getLast()).hasContent("old");
            assertThat(held.classPath().getFirst()).hasBinaryContent(before);
            assertThat(installation.classPath()).containsExactly(ours, another);
            assertThat(installation.release()).contains(new Release("2.0.0", "", ""));
        }
        assertThat(refuge.path()).doesNotExist();
        Files.delete(ours);
        assertThatThrownBy(() -> installation.hold(refuge)).hasMessageContaining("reinstall Stationmaster");
    }

    @Test
    void anUpdatedCheckoutHasTheLibrariesOfItsManifest() throws IOException {
        Path repository = Files.createDirectory(directory.resolve("local repository #1"));
        Path older = Files.createFile(repository.resolve("library-1.jar"));
        Path newer = Files.createFile(repository.resolve("library-2.jar"));
        Path added = Files.createFile(repository.resolve("added.jar"));
        Path main = writeManifest(directory.resolve("main.jar"), "ours.jar " + older.toUri());
        Path ours = install(directory.resolve("ours.jar"), "1.0.0");
        Installation installation = new Installation(main + File.pathSeparator + ours + File.pathSeparator + older);

        writeManifest(main, "ours.jar " + newer.toUri() + " " + added.toUri());

        assertThat(installation.classPath()).containsExactly(main, ours, newer, added);
        Files.delete(added);
        assertThatThrownBy(() -> installation.hold(OwnedDirectory.create(directory.resolve("kept"))))
                .hasMessageContaining("added.jar");
    }

    static Path writeManifest(Path jar, String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        Files.deleteIfExists(jar);
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    /// As a package does it: a new file under the old name.
    static Path install(Path jar, String version) throws IOException {
        Files.deleteIfExists(jar);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(Release.RESOURCE));
            out.write(("version=" + version).getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }
}
