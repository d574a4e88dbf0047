package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.desktop.snippets.Snippets.Snippet;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs what the console offers to copy for clients, as a user would: into a file, and off.
final class CopiedSnippets {
    private static final int PATIENCE_SECONDS = 180;
    private static final Path CLIENTS = Product.root().resolve("app-desktop/system-tests/src/test/npm/node_modules");
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private CopiedSnippets() {}

    /// How to run a snippet, and what it prints when it works.
    private record Way(String file, List<String> command, String says) {}

    /// Skips the calling test if the snippet is for Python and its SDK cannot be installed.
    private static Way way(Snippet snippet) {
        return switch (snippet.name()) {
            case "Node.js", "MQTT", "AMQP" -> new Way("hello.cjs", List.of("node"), "first message");
            case "Python" -> new Way("hello.py", List.of(PythonSdk.interpreter(), "-u"), "first message");
            case "Java" ->
                new Way(
                        "Hello.java",
                        List.of(JAVA, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                        "first message");
            case "curl" -> new Way("hello.sh", List.of("sh"), "{\\\"hello\\\":\\\"world\\\"}");
            default -> throw new IllegalArgumentException("No command for the snippet " + snippet.name());
        };
    }

    /// Runs the snippets whose clients the build installs; `InstallLinesTest` runs the others. Python comes last, so
    /// that a missing SDK skips nothing else.
    static void run(URI api, Path folder) throws Exception {
        try (HttpConsoleLink link = new HttpConsoleLink(new Credentials(api, "root", "memphis"))) {
            List<Snippet> snippets = new ArrayList<>(Snippets.of(link.connect(), link.password()));
            snippets.sort(Comparator.comparing(snippet -> snippet.name().equals("Python")));
            for (Snippet snippet : snippets) {
                if (snippet.name().equals("Prometheus")) {
                    scrape(snippet);
                } else if (snippet.isTried() && !snippet.name().equals("WebSocket")) {
                    run(snippet, folder.resolveSibling("snippets"), () -> {});
                }
            }
        }
    }

    /// Runs one until it has received what it sent.
    ///
    /// @param then done while it is still connected
    static void run(Snippet snippet, Path folder, Runnable then) throws Exception {
        run(snippet, way(snippet), Files.createDirectories(folder), then);
    }

    private static void run(Snippet snippet, Way way, Path folder, Runnable then) throws Exception {
        Path file = Files.writeString(folder.resolve(way.file), snippet.code());
        List<String> command = new ArrayList<>(way.command);
        command.add(file.toString());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("NODE_PATH", CLIENTS.toString());
        awaitOutput(snippet, builder, way.says, then);
    }

    /// Runs the snippet's process until it prints `expected`, and kills it.
    static void awaitOutput(Snippet snippet, ProcessBuilder builder, String expected, Runnable then) throws Exception {
        Process process = builder.start();
        // Consumers go on for ever; reading ends with the process.
        Thread limit = Thread.ofVirtual().start(() -> endLater(process));
        StringBuilder said = new StringBuilder();
        try (BufferedReader out = process.inputReader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                said.append(line).append('\n');
                if (line.contains(expected)) {
                    then.run();
                    return;
                }
            }
        } finally {
            limit.interrupt();
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        throw new AssertionError("the snippet for " + snippet.name() + " said:\n" + said);
    }

    private static void endLater(Process process) {
        try {
            TimeUnit.SECONDS.sleep(PATIENCE_SECONDS);
            process.destroyForcibly();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void scrape(Snippet snippet) throws IOException, InterruptedException {
        String target = snippet.code().replaceAll("(?s).*\\[\"(.*)\"].*", "$1");
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> page = client.send(
                    HttpRequest.newBuilder(URI.create("http://" + target + "/metrics"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("# TYPE");
        }
    }
}
