package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.desktop.snippets.Snippets.Snippet;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.Nats;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The install lines of the Connect screen are all that its snippets need.
@NeedsPosix
@StartsProcesses
class InstallLinesTest {
    private static final String NPM_INSTALL = "npm install ";

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @TempDir
    Path directory;

    @Test
    void theNodeSdkLoadsWithOnlyThePackagesOfItsInstallLine() {
        String install = example("Node.js").install();
        assertThat(install).startsWith(NPM_INSTALL);
        List<String> arguments = new ArrayList<>(List.of(directory.toString(), "memphis-dev"));
        arguments.addAll(List.of(install.substring(NPM_INSTALL.length()).split(" ")));
        NpmClient.passes("declared-packages.mjs", arguments.toArray(String[]::new));
    }

    @Test
    void theJavaInstallLineNamesTheTestedClient() {
        assertThat(example("Java").install()).contains("io.nats:jnats:" + Nats.CLIENT_VERSION + "\"");
    }

    /// Installs from the real registries. A snippet that is marked as an untested example is skipped if its tools or
    /// packages are not available.
    @LongRunOnly
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @ParameterizedTest
    @ValueSource(strings = {"Node.js", "Python", "Go", "Java", ".NET", "curl", "WebSocket", "NATS", "MQTT", "AMQP"})
    void aSnippetRunsInAnEmptyDirectoryAfterItsInstallLine(String name) throws Exception {
        Snippet example = example(name);
        Product.Result installed = Product.run(Duration.ofMinutes(10), shell(example.install()));
        assumeTrue(example.isTried() || installed.exit() == 0, () -> name + " is not available: " + installed.err());
        assertThat(installed.exit())
                .as("%s%s", installed.out(), installed.err())
                .isZero();

        Snippet snippet = forRunningCluster(name);
        if (!snippet.file().isEmpty()) {
            Files.writeString(directory.resolve(snippet.file()), snippet.code());
        }
        // The .NET snippet only produces, and prints nothing.
        String script = snippet.file().isEmpty() ? snippet.code() : snippet.run();
        String expected = switch (name) {
            case "curl" -> "{\\\"hello\\\":\\\"world\\\"}";
            case ".NET" -> "finished";
            default -> "first message";
        };
        ProcessBuilder run = new ProcessBuilder(shell(script + "\necho finished")).redirectErrorStream(true);
        CopiedSnippets.awaitOutput(snippet, run, expected, () -> {});
    }

    /// Runs a script in the directory with this JVM's `java`, and keeps what `go install` builds in there.
    private List<String> shell(String script) {
        String path = Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + directory;
        String setup = "cd \"$1\"; unset NODE_PATH; export GOBIN=\"$1\" PATH=\"$2:$PATH\"\n";
        return List.of("sh", "-ec", setup + script, "sh", directory.toString(), path);
    }

    /// Removes the messages of earlier snippets, so that each has to receive its own.
    private static Snippet forRunningCluster(String name) {
        URI api = URI.create(cluster.ready().get("api").asString());
        try (HttpConsoleLink link = new HttpConsoleLink(new Credentials(api, "root", "memphis"))) {
            FirstStation.createIfMissing(link);
            link.purgeStation(FirstStation.NAME);
            return find(Snippets.of(link.connect(), link.password()), name);
        }
    }

    private static Snippet example(String name) {
        return find(Snippets.of(new PreviewLink().connect(), "memphis"), name);
    }

    private static Snippet find(List<Snippet> snippets, String name) {
        return snippets.stream()
                .filter(snippet -> snippet.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
