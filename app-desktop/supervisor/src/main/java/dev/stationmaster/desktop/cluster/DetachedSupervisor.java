package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.StopTimeouts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Starts a supervisor that outlives this process.
public final class DetachedSupervisor {
    /// With this option of `up`, a byte on stdin stops the supervisor. Not the end of stdin, which comes when its
    /// starter dies, and no signal, which would kill it on Windows.
    public static final String STOP_ON_INPUT = "--stop-on-input";

    static final String LAUNCHER = "dev.stationmaster.desktop.boot.Launcher";
    /// Ended by force, a supervisor would leave what it has started.
    private static final Duration STOP_PATIENCE = StopTimeouts.CLUSTER;

    private DetachedSupervisor() {}

    /// Blocks until the cluster is ready. An interrupt stops cleanly what was begun.
    ///
    /// @throws ClusterException as the supervisor told it
    public static StartedCluster start(ClusterOptions options) throws InterruptedException {
        options.data().create();
        boolean isFirst = options.data().isNew()
                && !Files.exists(options.data().clusterFile())
                && IntStream.rangeClosed(1, options.nodes().orElse(1))
                        .mapToObj(options.data()::node)
                        .noneMatch(Files::exists);
        List<String> command =
                JavaCommand.supervisor(Installation.ofThisProcess().classPath(), LAUNCHER);
        command.addAll(words(options, STOP_ON_INPUT));
        try {
            ProcessBuilder builder = JavaCommand.builder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            options.data().log("supervisor-errors").toFile()));
            updateEnvironment(builder.environment(), options);
            return awaitReady(builder.start(), options);
        } catch (InterruptedException calledOff) {
            if (isFirst) {
                ClusterIdentity.forgetUnused(options.data());
            }
            throw calledOff;
        } catch (IOException cause) {
            throw ClusterException.failed("SM-PROCESS-START", "failed to start the supervisor: " + cause.getMessage());
        }
    }

    private static StartedCluster awaitReady(Process process, ClusterOptions options)
            throws IOException, InterruptedException {

        String line;
        try {
            line = awaitFirstLine(process);
            process.getOutputStream().close();
        } catch (InterruptedException interrupted) {
            callOff(process);
            if (!process.waitFor(STOP_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
            throw interrupted;
        }
        return started(line, process, () -> endedSilently(options));
    }

    private static void callOff(Process process) {
        try (OutputStream input = process.getOutputStream()) {
            input.write('\n');
        } catch (IOException notHeard) {
            process.toHandle().destroy();
        }
    }

    /// Reads on another thread, because a read from a pipe cannot be interrupted.
    static String awaitFirstLine(Process process) throws InterruptedException {
        String[] line = {""};
        Thread.ofPlatform()
                .daemon()
                .name("supervisor-line")
                .start(() -> line[0] = firstLine(process))
                .join();
        return line[0];
    }

    private static String firstLine(Process process) {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            String line = out.readLine();
            return line == null ? "" : line;
        } catch (IOException ended) {
            return "";
        }
    }

    static StartedCluster started(String line, Process process, Supplier<ClusterException> noResult)
            throws InterruptedException {
        try {
            JsonNode json = JsonFile.JSON.readTree(line);
            if (!json.isObject()) {
                throw noResult.get();
            }
            if (json.path("event").asString("").equals("ready")) {
                return StartedCluster.fromJson(line);
            }
            int exit = process.waitFor(STOP_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    ? process.exitValue()
                    : ClusterException.FAILED;
            throw new ClusterException(
                    json.path("code").asString("SM-START"),
                    exit,
                    json.path("message").asString("no reason given"));
        } catch (JacksonException cause) {
            throw noResult.get();
        }
    }

    private static ClusterException endedSilently(ClusterOptions options) {
        return ClusterException.failed(
                "SM-START",
                "the supervisor exited unexpectedly (log: " + options.data().log("supervisor-errors") + ")");
    }

    /// The console passes no database. A URL that it has inherited, for example one that was exported for `hosts init`,
    /// must not move the embedded database.
    static void updateEnvironment(Map<String, String> inherited, ClusterOptions options) {
        boolean isEmbedded = JsonFile.readIfWhole(options.data().secretsFile(), Secrets.class)
                .flatMap(Secrets::externalDatabase)
                .isEmpty();
        if (isEmbedded && options.data().hasRun()) {
            inherited.remove("STATIONMASTER_POSTGRES");
        }
        inherited.putAll(environment(options));
    }

    /// Passwords go by the environment: a command line is seen by everybody on the machine.
    static Map<String, String> environment(ClusterOptions options) {
        Map<String, String> environment = new java.util.HashMap<>();
        options.password().ifPresent(password -> environment.put("STATIONMASTER_PASSWORD", password));
        options.postgresUrl().ifPresent(url -> environment.put("STATIONMASTER_POSTGRES", url));
        options.token()
                .filter(token -> !token.isBlank())
                .ifPresent(token -> environment.put("STATIONMASTER_TOKEN", token));
        return environment;
    }

    /// @param mode the hidden option that says when the supervisor stops
    static List<String> words(ClusterOptions options, String mode) {
        List<String> words = new ArrayList<>(
                List.of("up", "--json", mode, "--data", options.data().toString(), "--host", options.host()));
        options.nodes().ifPresent(nodes -> words.addAll(List.of("--nodes", String.valueOf(nodes))));
        options.sync().ifPresent(sync -> words.addAll(List.of("--sync", sync)));
        options.nodeMemory().ifPresent(size -> words.addAll(List.of("--node-memory", size)));
        options.diskLimit().ifPresent(size -> words.addAll(List.of("--disk-limit", size)));
        List<String> origins = options.allowedOrigins().isEmpty() ? List.of("none") : options.allowedOrigins();
        origins.forEach(origin -> words.addAll(List.of("--allow-origin", origin)));
        options.trustedProxies()
                .ifPresent(proxies ->
                        words.add("--trusted-proxy=" + (proxies.isEmpty() ? "none" : String.join(",", proxies))));
        // An empty variable would count as unset.
        options.token().filter(String::isBlank).ifPresent(token -> words.addAll(List.of("--token", token)));
        words.addAll(options.tls().words());
        words.addAll(options.protocols().arguments());
        if (options.portsAuto()) {
            words.addAll(List.of("--ports", "auto"));
        } else if (options.movesTakenPorts()) {
            words.addAll(List.of("--ports", "free"));
        }
        if (!options.bases().given().isEmpty()) {
            words.addAll(List.of("--port-base", options.bases().toString()));
        }
        return words;
    }
}
