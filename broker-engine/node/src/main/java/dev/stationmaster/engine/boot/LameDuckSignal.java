package dev.stationmaster.engine.boot;

import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// SIGUSR2, which nats-server takes as the word to send its clients elsewhere and then end.
///
/// A JVM stops its threads with the same signal, a profiler's recording does so all the time. It takes another one when
/// its environment names it; where it does not, SIGUSR2 stays the JVM's.
///
/// By reflection: signals are in a package of the JDK that compilers warn of, and that a small image may lack.
final class LameDuckSignal {
    private static final Logger LOG = LoggerFactory.getLogger(LameDuckSignal.class);

    /// Variable of the environment with the number of the signal that the JVM stops its threads with.
    static final String JVM_SIGNAL = "_JAVA_SR_SIGNUM";

    private LameDuckSignal() {}

    /// From now on the signal sends the node's clients away and then ends the process.
    static void install(Node node) {
        if (System.getenv(JVM_SIGNAL) == null) {
            LOG.debug("SIGUSR2 does not trigger lame duck mode because {} is not set", JVM_SIGNAL);
            return;
        }
        onSignal(() -> node.lameDuck(() -> Thread.ofPlatform().start(() -> System.exit(0))));
    }

    private static void onSignal(Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object handling = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                        if (method.getName().equals("handle")) {
                            action.run();
                        }
                        return null;
                    });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("USR2"), handling);
        } catch (ReflectiveOperationException | RuntimeException unsupported) {
            LOG.debug("SIGUSR2 is not supported on this platform: {}", unsupported.toString());
        }
    }
}
