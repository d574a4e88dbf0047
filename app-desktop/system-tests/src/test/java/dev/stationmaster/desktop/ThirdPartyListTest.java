package dev.stationmaster.desktop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/// Runs the generator of `THIRD-PARTY.txt`, with the real catalog, on a small image.
@StartsProcesses
class ThirdPartyListTest {
    private static final Path LICENSES = Checkout.path("installers/licenses");

    @TempDir
    Path image;

    private final List<String> libraries = new ArrayList<>();

    private record Result(int exit, String output) {}

    @BeforeEach
    void createRuntime() throws IOException {
        write("runtime/release", "MODULES=\"java.base\"");
    }

    @Test
    void listsWhatTheImageHoldsWithItsTexts() throws Exception {
        library("apache", "Apache-2.0", "META-INF/NOTICE");
        library("mit", "MIT", "META-INF/LICENSE.txt");
        write("app/postgres-bin/bin/libiconv-2.dll", "");

        Result result = generate();

        assertThat(result.exit()).as(result.output()).isZero();
        assertThat(Files.readString(image.resolve("app/THIRD-PARTY.txt")))
                .contains(
                        "OpenJDK", "org.example:apache 1.0", "text of META-INF/NOTICE", "text of META-INF/LICENSE.txt")
                .contains("GNU libiconv", "https://ftp.gnu.org/gnu/libiconv/")
                .contains(
                        Files.readString(LICENSES.resolve("texts/LGPL-2.1.txt")).strip())
                .contains(Files.readString(LICENSES.resolve("texts/Apache-2.0.txt"))
                        .strip())
                .doesNotContain("JavaFX", "Kerberos");
    }

    @Test
    void namesEachFileWithoutAnEntryOrAText() throws Exception {
        library("bare", "MIT", "META-INF/NOTICE");
        library("fat", "Apache-2.0", "META-INF/maven/org.other/inner/pom.properties", "a/shaded/b/C.class", "a/x.ttf");
        write("app/postgres-bin/lib/libreadline.so.8", "");
        write("runtime/release", "MODULES=\"java.base javafx.web\"");

        Result result = generate();

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.output())
                .contains(
                        "No license text for app/org.example.bare.jar [MIT]",
                        "No license entry for app/org.example.fat.jar!/META-INF/maven/org.other/inner/",
                        "No license entry for app/org.example.fat.jar!/a/shaded/b/",
                        "No license entry for app/org.example.fat.jar!/a/x.ttf",
                        "No license entry for app/postgres-bin/lib/libreadline.so.8",
                        "No license entry for module/javafx.web");
        assertThat(image.resolve("app/THIRD-PARTY.txt")).doesNotExist();
    }

    private void library(String name, String license, String... entries) throws IOException {
        libraries.add("""
                {"group": "org.example", "name": "%s", "version": "1.0", "licenses": [{"license": {"id": "%s"}}]}
                """.formatted(name, license));
        Path file = Files.createDirectories(image.resolve("app")).resolve("org.example." + name + ".jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String entry : entries) {
                jar.putNextEntry(new ZipEntry(entry));
                jar.write(("text of " + entry).getBytes(UTF_8));
            }
        }
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(image.resolve(name).getParent());
        Files.writeString(image.resolve(name), text);
    }

    private Result generate() throws Exception {
        write("app/sbom.cdx.json", "{\"components\": [" + String.join(",", libraries) + "]}");
        Process generator = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        jacksonClassPath(),
                        LICENSES.resolve("ThirdPartyList.java").toString(),
                        LICENSES.toString(),
                        image.toString(),
                        image.resolve("app").toString(),
                        image.resolve("runtime").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(generator.getInputStream().readAllBytes(), UTF_8);
        return new Result(generator.waitFor(), output);
    }

    private static String jacksonClassPath() throws Exception {
        List<String> jars = new ArrayList<>();
        Class<?> annotation = Class.forName("com.fasterxml.jackson.annotation.JsonProperty");
        for (Class<?> type : List.of(JsonMapper.class, JsonParser.class, annotation)) {
            jars.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return String.join(File.pathSeparator, jars);
    }
}
