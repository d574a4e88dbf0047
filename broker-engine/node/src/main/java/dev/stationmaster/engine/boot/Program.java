package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.engine.net.PortTakenException;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.storage.StorageException;
import dev.stationmaster.metadata.ParentWatch;
import java.io.PrintStream;
import java.net.BindException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Life of a program around its [Node]: one line when it is ready or has failed, a clean stop on SIGTERM, SIGINT or,
/// for
/// a supervised one, when stdin ends. The line is JSON on stdout for programs, or words for people, a failure on
/// stderr.
final class Program {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String UNFORESEEN = "SM-START";
    private static final int PORT_TAKEN = 3;
    private static final long STOP_SECONDS_MAX = StopTimeouts.NODE_EXIT.toSeconds();

    /// Starts what is to run and tells what to say when it is ready.
    interface Start {
        Running start() throws Exception;
    }

    /// @param ready fields of the ready line, after `event`
    record Running(AutoCloseable node, Map<String, Object> ready) {}

    private final PrintStream out;
    private final PrintStream errors;
    private final boolean json;
    private volatile boolean isReady;

    private Program(PrintStream out, PrintStream errors, boolean json) {
        this.out = out;
        this.errors = errors;
        this.json = json;
    }

    static Program json(PrintStream out) {
        return new Program(out, out, true);
    }

    static Program plain(PrintStream out, PrintStream errors) {
        return new Program(out, errors, false);
    }

    /// Runs as a service and ends the process. A signal is a request to stop, so the exit code is then 0 instead of the
    /// JVM's 128 plus the signal, and 1 only if the stop hangs.
    void serve(Start start) {
        Thread main = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            try {
                                main.join(Duration.ofSeconds(STOP_SECONDS_MAX + 1));
                            } catch (InterruptedException interrupted) {
                                Thread.currentThread().interrupt();
                            }
                            Runtime.getRuntime().halt(isReady ? 1 : 0);
                        },
                        "exit"));
        Runtime.getRuntime().halt(run(start, false));
    }

    /// Runs to the end; returns the exit code.
    int run(Start start, boolean supervised) {
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        SupervisorCommands commands = new SupervisorCommands();
        if (supervised) {
            ParentWatch.start(System.in, commands::run, stop::countDown);
        }
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            stop.countDown();
                            awaitQuietly(stopped);
                        },
                        "stop"));
        try {
            Running running = start.start();
            Map<String, Object> ready = new LinkedHashMap<>();
            ready.put("event", "ready");
            ready.putAll(running.ready());
            ready.put("pid", ProcessHandle.current().pid());
            // A command may follow the ready line at once, and no report may precede it.
            synchronized (this) {
                if (supervised && running.node() instanceof Node node) {
                    node.portHandover().reportTo(this::report);
                    commands.setPortHandover(node.portHandover());
                }
                say(out, json ? JSON.writeValueAsString(ready) : plain(ready));
            }
            isReady = true;
            stop.await();
            log().info("Shutting down");
            if (commands.isClusterStopping() && running.node() instanceof Node node) {
                node.onClusterStopping();
            }
            running.node().close();
            return 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 1;
        } catch (Exception failure) {
            return fail(failure);
        } finally {
            stopped.countDown();
        }
    }

    private synchronized void report(String line) {
        say(out, line);
    }

    private int fail(Exception failure) {
        String code = UNFORESEEN;
        int exit = 1;
        String message = String.valueOf(failure.getMessage());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartFailure known) {
                code = known.code();
                exit = known.exitCode();
                message = String.valueOf(known.getMessage());
                break;
            }
            if (cause instanceof StorageException || cause instanceof ReplicationException) {
                // Says which file it is and what is wrong with it; where in our code says nothing more.
                code = "SM-DATA";
                break;
            }
            if (cause instanceof BindException || cause instanceof PortTakenException) {
                code = "SM-PORT-TAKEN";
                exit = PORT_TAKEN;
            }
        }
        if (code.equals(UNFORESEEN)) {
            log().error("Failed to start", failure);
        }
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("event", "error");
        error.put("code", code);
        error.put("message", message);
        say(errors, json ? JSON.writeValueAsString(error) : message + " (" + code + ")");
        return exit;
    }

    private static void say(PrintStream to, String line) {
        to.println(line);
        to.flush();
    }

    /// Such as `ready: client 127.0.0.1:4222, pid 123`.
    private static String plain(Map<String, Object> ready) {
        return ready.entrySet().stream()
                .filter(field -> field.getValue() != null && !field.getKey().equals("event"))
                .map(field -> field.getKey() + " " + field.getValue())
                .collect(Collectors.joining(", ", "ready: ", ""));
    }

    private static Logger log() {
        return LoggerFactory.getLogger(Program.class);
    }

    private static void awaitQuietly(CountDownLatch stopped) {
        try {
            if (!stopped.await(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                log().warn("Shutdown did not finish within {} s; exiting anyway", STOP_SECONDS_MAX);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
