package dev.stationmaster.desktop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.ratis.thirdparty.io.grpc.internal.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.util.Version;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the generators of `THIRD-PARTY.txt` and of the SBOM's shaded libraries, with the real catalog, on a small
/// image.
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

    @Test
    void listsTheLibrariesInsideRatisWithTheVersionsThatTheirCodeReports() throws Exception {
        Files.createDirectories(image.resolve("app"));
        Files.copy(jarOf(GrpcUtil.class), image.resolve("app/org.apache.ratis.ratis-thirdparty-misc.jar"));
        declare("org.apache.ratis", "ratis-thirdparty-misc", "Apache-2.0");
        String netty = nettyVersionInRatis();
        String grpc = GrpcUtil.getGrpcBuildVersion().getImplementationVersion();

        Result result = generate();

        assertThat(result.exit()).as(result.output()).isZero();
        assertThat(Files.readString(image.resolve("app/THIRD-PARTY.txt")))
                .contains("io.netty:netty-codec-http2 " + netty, "io.grpc:grpc-core " + grpc);
        JsonNode sbom = JsonMapper.shared().readTree(image.resolve("app/sbom.cdx.json"));
        assertThat(sbom.at("/components/0/components").findValuesAsString("purl"))
                .contains("pkg:maven/io.netty/netty-codec-http2@" + netty, "pkg:maven/io.grpc/grpc-core@" + grpc)
                .anyMatch(purl -> purl.startsWith("pkg:maven/com.google.protobuf/protobuf-java@"))
                .doesNotHaveDuplicates()
                .as("the JAR itself, and dependencies that it does not contain")
                .noneMatch(purl -> purl.contains("ratis") || purl.contains("slf4j") || purl.contains("codec-socks"));
    }

    /// The class path also has our own Netty, with a version file of the same name.
    private static String nettyVersionInRatis() throws Exception {
        URL[] jar = {jarOf(Version.class).toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(jar, null)) {
            return Version.identify(loader).get("netty-codec-http2").artifactVersion();
        }
    }

    private void declare(String group, String name, String license) {
        libraries.add("""
                {"group": "%s", "name": "%s", "version": "1.0", "licenses": [{"license": {"id": "%s"}}]}
                """.formatted(group, name, license));
    }

    private void library(String name, String license, String... entries) throws IOException {
        declare("org.example", name, license);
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
        Path app = image.resolve("app");
        Result shaded = run("ShadedLibraries.java", app);
        assertThat(shaded.exit()).as(shaded.output()).isZero();
        return run("ThirdPartyList.java", LICENSES, image, app, image.resolve("runtime"));
    }

    private static Result run(String program, Path... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                jacksonClassPath(),
                LICENSES.resolve(program).toString()));
        Stream.of(arguments).map(Path::toString).forEach(command::add);
        Process generator =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(generator.getInputStream().readAllBytes(), UTF_8);
        return new Result(generator.waitFor(), output);
    }

    private static String jacksonClassPath() throws Exception {
        List<String> jars = new ArrayList<>();
        Class<?> annotation = Class.forName("com.fasterxml.jackson.annotation.JsonProperty");
        for (Class<?> type : List.of(JsonMapper.class, JsonParser.class, annotation)) {
            jars.add(jarOf(type).toString());
        }
        return String.join(File.pathSeparator, jars);
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
