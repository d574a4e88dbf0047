package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// One node or the gateway: started, watched, started again. Confined to the supervisor's loop.
///
/// States: stopped → starting (asked) → healthy (its ready line) → stopped or killed (asked) or restarting (ended
/// unasked) → starting (the wait is over); restarting → crashed when it ended too often; starting → crashed when its
/// disk is lost; killed, crashed, restarting → starting (asked).
final class Supervised {
    static final String GATEWAY = "gateway";

    private static final Logger LOG = LoggerFactory.getLogger(Supervised.class);

    /// A JVM stops its threads with SIGUSR2, such as for a recording, unless told another signal: a broker takes
    /// that one as the word to send its clients elsewhere.
    private static final Map<String, String> ENVIRONMENT = Map.of("MALLOC_ARENA_MAX", "2", "_JAVA_SR_SIGNUM", "30");

    enum State {
        STOPPED,
        KILLED,
        STARTING,
        HEALTHY,
        RESTARTING,
        CRASHED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// How the process ended last.
    record Exit(int code, long at) {}

    /// @param command made anew for each start
    /// @param tryGrowHeap gives the next command a larger heap, if that is possible
    /// @param onStart is told of each new process
    record Program(
            String name,
            Supplier<List<String>> command,
            BoundedLog log,
            RestartPolicy policy,
            BooleanSupplier tryGrowHeap,
            Consumer<Child> onStart) {}

    private final Program program;
    private final SupervisorLoop loop;
    private final Processes processes;
    private final BooleanSupplier restartAllowed;

    private State state = State.STOPPED;
    private boolean wanted;

    /// What it is once its process has ended, unless that is wanted to run.
    private State end = State.STOPPED;

    private @Nullable Child child;
    private @Nullable Exit lastExit;

    /// The start that followed the last exit at once, with a larger heap; null if there was none.
    private @Nullable CompletableFuture<JsonNode> retry;

    private int restarts;
    private long startedAt;
    private String reason = "";
    private String failureCode = "";

    /// @param restartAllowed false as soon as the cluster is being stopped
    Supervised(Program program, SupervisorLoop loop, Processes processes, BooleanSupplier restartAllowed) {
        this.program = program;
        this.loop = loop;
        this.processes = processes;
        this.restartAllowed = restartAllowed;
    }

    static String nodeName(int node) {
        return "node-" + node;
    }

    String name() {
        return program.name();
    }

    State state() {
        return state;
    }

    Optional<Child> child() {
        return Optional.ofNullable(child);
    }

    Optional<Exit> lastExit() {
        return Optional.ofNullable(lastExit);
    }

    int restarts() {
        return restarts;
    }

    long startedAt() {
        return startedAt;
    }

    /// Why it is not healthy, `""` otherwise.
    String reason() {
        return reason;
    }

    /// The code with which it refused its last start, `""` if it did not or was stopped since.
    String failureCode() {
        return failureCode;
    }

    /// Starts it because somebody asked; does nothing to a running one.
    ///
    /// @return completes when it is ready, exceptionally with a [ClusterException] when it ends or says why not
    CompletableFuture<JsonNode> start() {
        wanted = true;
        program.policy().forget();
        Child running = child;
        return running != null ? running.ready() : launch();
    }

    /// Asks it to end; it stays down.
    void stop() {
        end(State.STOPPED, Child::terminate);
    }

    /// SIGKILL; it stays down.
    void kill() {
        end(State.KILLED, Child::kill);
    }

    private void end(State as, Consumer<Child> how) {
        wanted = false;
        end = as;
        failureCode = "";
        child().ifPresentOrElse(how, this::ended);
    }

    private void ended() {
        transition(end, end.word() + " on request");
    }

    private CompletableFuture<JsonNode> launch() {
        transition(State.STARTING, "");
        failureCode = "";
        startedAt = System.currentTimeMillis();
        try {
            Child started = Child.start(program.name(), program.command().get(), ENVIRONMENT, program.log());
            child = started;
            program.onStart().accept(started);
            processes.add(program.name(), started.handle());
            // Who waits for it hears of it after the state has changed.
            CompletableFuture<JsonNode> ready =
                    started.ready().whenCompleteAsync((line, failure) -> onReady(started, failure), loop::execute);
            // The exit is handled after the reason for it.
            ready.handle((_, _) -> started)
                    .thenCompose(Child::exit)
                    .thenAccept(code -> loop.execute(() -> onExit(started, code)));
            return ready.exceptionallyComposeAsync(failure -> afterFailedStart(started, failure), loop::execute);
        } catch (IOException cause) {
            return notRun(ClusterException.failed(
                    "SM-PROCESS-START", program.name() + " failed to start: " + cause.getMessage()));
        } catch (ClusterException cause) {
            return notRun(cause);
        }
    }

    /// A start that ran out of memory ends as the one with a larger heap does.
    private CompletableFuture<JsonNode> afterFailedStart(Child from, Throwable failure) {
        if (!from.ranOutOfMemory()) {
            return CompletableFuture.failedFuture(failure);
        }
        onExit(from, Child.OUT_OF_MEMORY_EXIT_CODE);
        return retry != null
                ? retry
                : CompletableFuture.failedFuture(ClusterException.failed(
                        "SM-OUT-OF-MEMORY",
                        name() + " ran out of memory during startup (log: "
                                + program.log().file() + ")"));
    }

    private CompletableFuture<JsonNode> notRun(ClusterException cause) {
        startAgain(cause.text());
        return CompletableFuture.failedFuture(cause);
    }

    private void onReady(Child from, @Nullable Throwable failure) {
        if (from != child) {
            return;
        }
        if (failure == null) {
            transition(State.HEALTHY, "");
        } else {
            reason = String.valueOf(failure.getMessage());
            failureCode = wanted && failure instanceof ClusterException refusal ? refusal.code() : "";
        }
    }

    /// Noticed once for each child, whoever says it first.
    void onExit(Child from, int code) {
        if (from != child) {
            return;
        }
        child = null;
        retry = null;
        lastExit = new Exit(code, System.currentTimeMillis());
        processes.remove(program.name());
        if (!wanted) {
            ended();
            return;
        }
        if (RecoveryAdvice.LOST_DISK_CODES.contains(failureCode)) {
            transition(State.CRASHED, reason);
            return;
        }
        if (from.ranOutOfMemory()
                && restartAllowed.getAsBoolean()
                && program.tryGrowHeap().getAsBoolean()) {
            restarts++;
            retry = launch();
            return;
        }
        startAgain(reason.isEmpty() ? "exited with code " + code : reason);
    }

    /// After the wait of its policy, unless it ended too often.
    private void startAgain(String why) {
        Optional<Duration> wait =
                restartAllowed.getAsBoolean() ? program.policy().onEnd(System.nanoTime()) : Optional.empty();
        if (wait.isEmpty()) {
            transition(State.CRASHED, why);
            return;
        }
        transition(State.RESTARTING, why + "; restarting in " + wait.get().toSeconds() + " s");
        loop.schedule(wait.get(), this::restart);
    }

    private void restart() {
        if (wanted && state == State.RESTARTING && restartAllowed.getAsBoolean()) {
            restarts++;
            launch();
        }
    }

    private void transition(State to, String why) {
        if (state != to) {
            LOG.info("{}: {} -> {}{}", program.name(), state.word(), to.word(), why.isEmpty() ? "" : ": " + why);
        }
        state = to;
        reason = why;
    }
}
