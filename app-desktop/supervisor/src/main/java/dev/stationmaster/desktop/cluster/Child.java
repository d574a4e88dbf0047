package dev.stationmaster.desktop.cluster;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A started process of ours. Its stdin is a pipe that only we hold: when we die it closes, and the child ends
/// itself. Its first line on stdout says that it is ready or why not. Thread-safe.
final class Child implements PortTakeover.NodeProcess {
    private static final int FIRST_LINE_BYTES_MAX = 64 << 10;

    /// It may follow an unfinished line of the JVM's own output.
    private static final Pattern PORT_REPORT = Pattern.compile("ports-(withdrawn|open( \\d{1,5})*)$");

    /// Of a JVM with `-XX:+ExitOnOutOfMemoryError`, and of a process that reports a port that is taken.
    static final int OUT_OF_MEMORY_EXIT_CODE = 3;

    private final Process process;
    private final String name;
    private final BoundedLog log;
    private final CompletableFuture<JsonNode> ready = new CompletableFuture<>();
    private volatile boolean reportedFailure;
    private volatile Consumer<String> portReports = _ -> {};

    private Child(Process process, String name, BoundedLog log) {
        this.process = process;
        this.name = name;
        this.log = log;
    }

    static Child start(String name, List<String> command, Map<String, String> environment, BoundedLog log)
            throws IOException {
        ProcessBuilder builder = JavaCommand.builder(command);
        builder.environment().putAll(environment);
        Process process = builder.start();
        Child child = new Child(process, name, log);
        log.copyFrom(process.getErrorStream(), name);
        Thread.ofPlatform()
                .daemon()
                .stackSize(256 << 10)
                .name("out " + name)
                .start(() -> child.readOutput(new BufferedInputStream(process.getInputStream())));
        return child;
    }

    String name() {
        return name;
    }

    long pid() {
        return process.pid();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /// Completes with the ready line, or exceptionally with a [ClusterException]: the one that the process told,
    /// or that it ended without a word.
    CompletableFuture<JsonNode> ready() {
        return ready;
    }

    /// Completes with the exit code.
    CompletableFuture<Integer> exit() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /// Whether it has ended for lack of heap; known once [#ready] is complete.
    boolean ranOutOfMemory() {
        return ready.isDone() && !reportedFailure && !isAlive() && process.exitValue() == OUT_OF_MEMORY_EXIT_CODE;
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    /// Closes its stdin: Windows has no signal but the one that kills. One that is not ready yet has nothing to end in
    /// order, and would go on with its start first: it is killed.
    void terminate() {
        if (!ready.isDone()) {
            kill();
            return;
        }
        try {
            process.getOutputStream().close();
        } catch (IOException notClosed) {
            process.toHandle().destroy();
        }
    }

    /// Whether it is a node that carries out [#sendCommand]; those of earlier releases ignore their input.
    boolean readsCommands() {
        return ready.state() == Future.State.SUCCESS
                && ready.resultNow().path("readsCommands").asBoolean(false);
    }

    /// Writes a line to its stdin. Does nothing if it is ending.
    @Override
    public void sendCommand(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().flush();
        } catch (IOException _) {
            // The pipe is closed only when the process ends.
        }
    }

    /// Whether it is a node that takes part in the [PortTakeover].
    boolean handsOverPorts() {
        return ready.state() == Future.State.SUCCESS
                && ready.resultNow().path("handsOverPorts").asBoolean(false);
    }

    /// @param reports receives the node's lines for the [PortTakeover], on another thread
    void onPortReport(Consumer<String> reports) {
        portReports = reports;
    }

    /// SIGKILL.
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /// @return whether it has ended
    boolean awaitExit(Duration patience) {
        try {
            return process.waitFor(patience.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return !process.isAlive();
        }
    }

    private void readOutput(InputStream out) {
        try {
            JsonNode line = JsonFile.JSON.readTree(readLine(out));
            if (line.path("event").asString("").equals("ready")) {
                ready.complete(line);
            } else {
                reportedFailure = true;
                ready.completeExceptionally(told(line));
            }
        } catch (IOException | JacksonException cause) {
            String end = awaitExit(Duration.ofSeconds(5))
                    ? "exited with code " + process.exitValue() + " before it was ready"
                    : "did not report readiness: " + cause.getMessage();
            ready.completeExceptionally(
                    ClusterException.failed("SM-PROCESS-START", name + " " + end + " (log: " + log.file() + ")"));
        }
        if (handsOverPorts()) {
            readPortReports(out);
        } else {
            log.copyFrom(out, name);
        }
    }

    /// Other lines, such as a thread dump of the JVM, go to the log.
    private void readPortReports(InputStream out) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(out, StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher report = PORT_REPORT.matcher(line);
                if (report.find()) {
                    portReports.accept(report.group());
                } else {
                    byte[] bytes = (line + "\n").getBytes(StandardCharsets.ISO_8859_1);
                    log.append(bytes, bytes.length);
                }
            }
        } catch (IOException _) {
            // The process has ended.
        }
    }

    private ClusterException told(JsonNode line) {
        String code = line.path("code").asString("SM-PROCESS-START");
        int exit = code.equals("SM-PORT-TAKEN") ? ClusterException.PORT_TAKEN : ClusterException.FAILED;
        return new ClusterException(
                code, exit, name + " failed to start: " + line.path("message").asString("no reason given"));
    }

    private static String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int read = in.read(); read != '\n'; read = in.read()) {
            if (read < 0 || line.size() == FIRST_LINE_BYTES_MAX) {
                throw new IOException("expected a ready line on stdout, got " + line.size() + " bytes without one");
            }
            line.write(read);
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
