package dev.stationmaster.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A package with a sealed JAR starts only on the machine that built it, so a test of the package there passes.
class SealedJarsTest {
    @Test
    void onlyTheLibraryThatThePackageBuildUnsealsIsSealed() {
        Stream<String> sealed = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .filter(SealedJarsTest::isSealed)
                .map(jar -> jar.getFileName().toString().replaceFirst("-[0-9].*", ""));

        assertThat(sealed).as("the JARs that jpackage/image.sh must unseal").containsExactly("xz");
    }

    private static boolean isSealed(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            return manifest != null
                    && Stream.concat(Stream.of(manifest.getMainAttributes()), manifest.getEntries().values().stream())
                            .anyMatch(section -> Boolean.parseBoolean(section.getValue(Attributes.Name.SEALED)));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
