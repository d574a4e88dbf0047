package dev.stationmaster.desktop.cli;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.ProcessSignals;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/// Passes the signals that would end this process to a child instead, which keeps its cluster while it shuts down.
final class SignalForwarding {
    private static final int SIGINT = 2;

    /// POSIX fixes these numbers.
    private static final Map<String, Integer> SIGNALS = Map.of("HUP", 1, "INT", SIGINT, "TERM", 15);

    private SignalForwarding() {}

    /// Call it before the child starts, so that no signal is missed.
    static void install(CompletableFuture<ProcessHandle> child) {
        SIGNALS.forEach((name, number) -> ProcessSignals.maybeHandle(name, () -> forward(number, child.join())));
    }

    /// A terminal sends Ctrl-C to the child too, and many test runners skip their teardown at a second one. On Windows
    /// all signals come from the console.
    private static void forward(int signal, ProcessHandle child) {
        if (OperatingSystem.current() == OperatingSystem.WINDOWS || !child.isAlive()) {
            return;
        }
        try {
            if (signal != SIGINT || !isInForeground()) {
                call("kill", (int) child.pid(), signal);
            }
        } catch (Throwable failure) {
            LoggerFactory.getLogger(SignalForwarding.class).debug("Failed to forward signal {}", signal, failure);
            child.destroy();
        }
    }

    private static boolean isInForeground() throws Throwable {
        int group = call("getpgrp");
        return call("tcgetpgrp", 0) == group || call("tcgetpgrp", 1) == group || call("tcgetpgrp", 2) == group;
    }

    /// Calls a function of the C library whose parameters and result are all `int`.
    @SuppressWarnings("restricted")
    private static int call(String function, Object... arguments) throws Throwable {
        Linker linker = Linker.nativeLinker();
        MemoryLayout[] parameters =
                Collections.nCopies(arguments.length, JAVA_INT).toArray(MemoryLayout[]::new);
        return (int) linker.downcallHandle(
                        linker.defaultLookup().findOrThrow(function), FunctionDescriptor.of(JAVA_INT, parameters))
                .invokeWithArguments(arguments);
    }
}
