package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.ProcessSignals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// SIGUSR2, which nats-server takes as the word to send its clients elsewhere and then end.
///
/// A JVM stops its threads with the same signal, a profiler's recording does so all the time. It takes another one when
/// its environment names it; where it does not, SIGUSR2 stays the JVM's.
final class LameDuckSignal {
    private static final Logger LOG = LoggerFactory.getLogger(LameDuckSignal.class);

    /// Variable of the environment with the number of the signal that the JVM stops its threads with.
    static final String JVM_SIGNAL = "_JAVA_SR_SIGNUM";

    private LameDuckSignal() {}

    /// From now on the signal sends the node's clients away and then ends the process.
    static void install(Node node) {
        if (Variables.get(JVM_SIGNAL).isEmpty()) {
            LOG.debug("SIGUSR2 does not trigger lame duck mode because {} is not set", JVM_SIGNAL);
            return;
        }
        ProcessSignals.maybeHandle(
                "USR2", () -> node.lameDuck(() -> Thread.ofPlatform().start(() -> System.exit(0))));
    }
}
