package dev.stationmaster.desktop.feature;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.LiteralTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Evaluates the snippets with their real interpreters and a client that only prints what it is given.
@StartsProcesses
@DisabledOnOs(OS.WINDOWS)
class SnippetQuotingTest {
    private static final String USER = "-o'brien \"ops\"";
    private static final String PASSWORD =
            "@'; echo $HOME `id` \\u0022 \\\r\n${host} $1 «ß»\t\u001b\u2028\uD83D\uDE89\\";
    private static final String CA = "C:\\Users\\o'neil\\new \"ca\".pem";
    private static final String CERTIFICATE = "/tmp/$(pwd)/it's\n.pem";

    @TempDir
    Path directory;

    @Test
    void nodeReceivesTheValues() throws Exception {
        String client = """
                require = () => ({ memphis: { connect: o => {
                  process.stdout.write([o.username, o.password, o.caFile, o.certFile].join("\\0"));
                  return new Promise(() => {});
                } } });
                """;
        assertThat(run("node", client + snippet("Node.js"))).containsExactly(USER, PASSWORD, CA, CERTIFICATE);
    }

    @ParameterizedTest
    @CsvSource({"MQTT, 1883", "AMQP, 5672"})
    void theProtocolClientsReceiveTheValues(String name, String port) throws Exception {
        String client = """
                const connect = (o, tls = o) => {
                  process.stdout.write([o.host ?? o.hostname, o.port, o.username, o.password, tls.ca, tls.cert].join("\\0"));
                  return new Promise(() => {});
                };
                require = () => ({ connect, connectAsync: connect, readFileSync: path => path });
                """;

        assertThat(run("node", client + snippet(name))).containsExactly("::1", port, USER, PASSWORD, CA, CERTIFICATE);
    }

    @Test
    void pythonReceivesTheValues() throws Exception {
        Files.writeString(directory.resolve("memphis.py"), """
                import os
                class Memphis:
                    async def connect(self, username, password, ca_file, cert_file, **others):
                        os.write(1, "\\0".join([username, password, ca_file, cert_file]).encode())
                        os._exit(0)
                """);
        assertThat(run("python3", snippet("Python"))).containsExactly(USER, PASSWORD, CA, CERTIFICATE);
    }

    @Test
    void curlReceivesTheValuesAsJson() throws Exception {
        List<String> arguments = run("sh", "exec 3>&1; curl() { printf '%s\\0' \"$@\" >&3; }\n" + snippet("curl"));
        JsonNode login = JsonMapper.shared().readTree(arguments.get(arguments.indexOf("-d") + 1));
        assertThat(login.path("username").asString()).isEqualTo(USER);
        assertThat(login.path("password").asString()).isEqualTo(PASSWORD);
        assertThat(arguments)
                .containsSequence("--cacert", CA, "--cert", CERTIFICATE)
                .contains("https://[::1]:4444/auth/authenticate");
    }

    @Test
    void theNatsCommandReceivesTheValues() throws Exception {
        assertThat(run("sh", "nats() { printf '%s\\0' \"$@\"; }\n" + snippet("NATS")))
                .containsSequence("nats://[::1]:6666", "--user=" + USER, "--password=" + PASSWORD, "--tlsca", CA);
    }

    @Test
    void grpcurlReceivesTheValues() throws Exception {
        String login = Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));

        assertThat(run(
                        "sh",
                        "sleep() { :; }; grpcurl() { cat >/dev/null; printf '%s\\0' \"$@\"; }\n" + snippet("gRPC")))
                .containsSequence("-cacert", CA, "-cert", CERTIFICATE)
                .contains("authorization: Basic " + login, "[::1]:8444")
                .doesNotContain("-plaintext");
    }

    @Test
    void theJavaCompilerReadsTheValues() throws IOException {
        JavaFileObject source = SimpleJavaFileObject.forSource(URI.create("string:///Hello.java"), snippet("Java"));
        DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        JavacTask task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, errors, null, null, List.of(source));
        List<Object> literals = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitLiteral(LiteralTree literal, Void unused) {
                literals.add(literal.getValue());
                return null;
            }
        }.scan(task.parse(), null);
        assertThat(errors.getDiagnostics()).isEmpty();
        assertThat(literals).contains(USER, PASSWORD, CA, CERTIFICATE);
    }

    @Test
    void aPathWithALineBreakDoesNotEndAComment() {
        assertThat(snippet(".NET").lines().filter(line -> line.contains("-out client.p12")))
                .singleElement()
                .asString()
                .startsWith("// openssl");
    }

    private static String snippet(String name) {
        TlsFiles tls = new TlsFiles(CERTIFICATE, "key.pem", CA);
        ConnectView view = new ConnectView(
                "::1",
                6666,
                List.of(),
                7770,
                4444,
                "https://[::1]:4444",
                9000,
                7777,
                USER,
                1,
                tls,
                List.of(new ProtocolAddresses("::1:1883", "[::1]:5672", "::1:8444")));
        return Snippets.of(view, PASSWORD).stream()
                .filter(snippet -> snippet.name().equals(name))
                .findFirst()
                .orElseThrow()
                .code();
    }

    /// Returns the NUL-separated values that the script printed.
    private List<String> run(String interpreter, String script) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("snippet"), script);
        Process process = new ProcessBuilder(interpreter, file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return List.of(output.split("\0"));
    }
}
