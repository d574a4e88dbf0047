package dev.stationmaster.desktop.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.PackageTimes;
import dev.stationmaster.testing.StartsProcesses;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The JVM uses an AOT cache only if the JARs have the times of the training run.
@StartsProcesses
class ZipTimeZoneTest {
    private static final FileTime BUILT = FileTime.from(Instant.parse("2026-06-01T12:00:00Z"));

    @TempDir
    Path directory;

    @Test
    void theFirstStartInAnotherTimeZoneRestoresTheTimesOfTheBuild() throws Exception {
        Path built = Files.createDirectories(directory.resolve("image/app"));
        new JarOutputStream(Files.newOutputStream(built.resolve("first.jar")), new Manifest()).close();
        Files.setLastModifiedTime(built.resolve("first.jar"), BUILT);
        Files.setLastModifiedTime(Files.writeString(built.resolve("node.aot"), "classes"), BUILT);
        PackageTimes.main(new String[] {built.toString()});
        run("jar", "-J-Duser.timezone=UTC", "--create", "--no-manifest", "--file", "package.zip", "-C", "image", "app");
        run("jar", "-J-Duser.timezone=Europe/Berlin", "--extract", "--file", "package.zip");
        Path jar = directory.resolve("app/first.jar");
        assertThat(Files.getLastModifiedTime(jar)).isNotEqualTo(BUILT);

        String classPath = jar + File.pathSeparator + System.getProperty("java.class.path");
        Files.writeString(directory.resolve("options"), "-cp \"" + classPath.replace('\\', '/') + "\"");
        run("java", "-Duser.timezone=Europe/Berlin", "@options", Launcher.class.getName(), "--version");

        assertThat(Files.getLastModifiedTime(jar)).isEqualTo(BUILT);
        assertThat(Files.getLastModifiedTime(jar.resolveSibling("node.aot"))).isEqualTo(BUILT);
    }

    private void run(String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
