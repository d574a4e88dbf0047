package dev.stationmaster.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.opentest4j.TestAbortedException;

/**
 * Runs a temporary Stationmaster cluster for the tests of a class. Register it in a static field with
 * {@code @RegisterExtension}. It needs only JUnit 5, and {@code stationmaster} on the PATH or in STATIONMASTER_BIN.
 *
 * <p>With the configuration parameter {@value #KEEP_ON_FAILURE}, the cluster of a class with a failure keeps running
 * for a while. Its problems, and the command that opens it in the console, are printed to {@code System.err}.
 */
public final class StationmasterExtension
        implements BeforeAllCallback, AfterEachCallback, InvocationInterceptor, AfterAllCallback {
    /** Set it to {@code true} as a system property, or in {@code junit-platform.properties}. */
    public static final String KEEP_ON_FAILURE = "stationmaster.keepOnFailure";

    private static final String PROGRAM = Optional.ofNullable(System.getenv("STATIONMASTER_BIN"))
            .filter(path -> !path.isBlank())
            .orElse("stationmaster");

    private final List<String> options;
    private volatile @Nullable ExtensionContext owner;
    private volatile @Nullable Process process;
    private volatile Map<String, String> environment = Map.of();
    private volatile boolean hasFailed;

    /** Takes options of {@code stationmaster up --temporary}, such as {@code "--nodes", "3"}. */
    public StationmasterExtension(String... options) {
        this.options = List.of(options);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (owner != null) {
            return; // A @Nested class shares the cluster.
        }
        List<String> command = new ArrayList<>(List.of(PROGRAM, "up", "--temporary"));
        command.addAll(options);
        Process started = start(new ProcessBuilder(command));
        process = started;
        owner = context;
        hasFailed = false;
        String readyLine = started.inputReader(UTF_8).readLine();
        if (readyLine == null || !readyLine.contains("\"event\":\"ready\"")) {
            throw new IllegalStateException("Stationmaster did not start: " + readyLine);
        }
        environment = ReadyLine.environment(readyLine);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        context.getExecutionException().ifPresent(this::record);
    }

    /** No callback sees the failure of a dynamic test. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable thrown) {
            record(thrown);
            throw thrown;
        }
    }

    private void record(Throwable thrown) {
        if (!(thrown instanceof TestAbortedException)) {
            hasFailed = true;
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        context.getExecutionException().ifPresent(this::record);
        Process started = process;
        if (started == null || !context.equals(owner)) {
            return;
        }
        owner = null;
        try {
            maybeKeep(context);
        } finally {
            environment = Map.of();
            started.toHandle().destroy();
        }
        if (!started.waitFor(1, TimeUnit.MINUTES)) {
            started.destroyForcibly();
        }
    }

    private void maybeKeep(ExtensionContext context) throws InterruptedException {
        boolean isWanted = context.getConfigurationParameter(KEEP_ON_FAILURE, Boolean::parseBoolean)
                .orElse(false);
        if (isWanted && hasFailed && !environment.isEmpty()) {
            try {
                System.err.print("The Stationmaster cluster of " + context.getDisplayName() + ":"
                        + System.lineSeparator() + run("keep"));
            } catch (IOException | IllegalStateException failure) {
                // The test's own failure is the one to report.
                System.err.println("Failed to keep the Stationmaster cluster: " + failure.getMessage());
            }
        }
    }

    /** The URLs of all nodes with root's credentials, separated by commas. */
    public String natsUrl() {
        return variable("STATIONMASTER_NATS_URL");
    }

    /** A variable that {@code stationmaster run} would set, such as STATIONMASTER_AMQP_URL. */
    public String variable(String name) {
        String value = environment().get(name);
        if (value == null) {
            throw new IllegalArgumentException("Unknown variable " + name);
        }
        return value;
    }

    /** All variables that {@code stationmaster run} would set. */
    public Map<String, String> environment() {
        Map<String, String> variables = environment;
        if (variables.isEmpty()) {
            throw new IllegalStateException(
                    "The cluster is not running. Register the extension in a static field with @RegisterExtension");
        }
        return variables;
    }

    /** Runs a {@code stationmaster} command against the cluster, and returns its output. */
    public String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PROGRAM));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment());
        Process child = start(builder);
        child.getOutputStream().close();
        String output = new String(child.getInputStream().readAllBytes(), UTF_8);
        if (child.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed; see its standard error. " + output);
        }
        return output;
    }

    /** Copies the warnings to {@code System.err}, which build tools and IDEs capture. */
    private static Process start(ProcessBuilder builder) throws IOException {
        Process started = builder.start();
        Thread copier = new Thread(() -> {
            try (InputStream warnings = started.getErrorStream()) {
                warnings.transferTo(System.err);
            } catch (IOException closed) {
                // The cluster has ended.
            }
        });
        copier.setDaemon(true);
        copier.start();
        return started;
    }
}
