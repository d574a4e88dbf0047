package dev.stationmaster.metadata;

import java.lang.reflect.Proxy;
import org.slf4j.LoggerFactory;

/// Handlers for the signals of this process.
///
/// By reflection: signals are in a package of the JDK that compilers warn of, and that a small image may lack.
public final class ProcessSignals {
    private ProcessSignals() {}

    /// Replaces the JVM's reaction to a signal with `action`. Does nothing where the platform lacks the signal.
    ///
    /// @param name without `SIG`
    public static void maybeHandle(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object handling =
                    Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, (_, method, _) -> {
                        if (method.getName().equals("handle")) {
                            action.run();
                        }
                        return null;
                    });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), handling);
        } catch (ReflectiveOperationException | RuntimeException unsupported) {
            LoggerFactory.getLogger(ProcessSignals.class)
                    .debug("SIG{} is not supported on this platform: {}", name, unsupported.toString());
        }
    }
}
