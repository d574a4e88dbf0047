package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.net.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's side of handing over the standard ports, which its supervisor directs. Reports are lines on the standard
/// output. Thread-safe.
final class PortHandover {

    private static final Logger log = LoggerFactory.getLogger(PortHandover.class);

    private final Supplier<Map<String, Listener>> listeners;
    private volatile Consumer<String> supervisor = _ -> {};

    /// @param listeners by the name of their port, such as `mqtt`
    PortHandover(Supplier<Map<String, Listener>> listeners) {
        this.listeners = listeners;
    }

    void reportTo(Consumer<String> lines) {
        supervisor = lines;
    }

    /// Accepts on those of the ports that can be bound, and reports which they are.
    void open(Map<String, Integer> ports) {
        List<Integer> open = new ArrayList<>();
        listeners.get().forEach((name, listener) -> {
            Integer port = ports.get(name);
            if (port != null && tryOpen(listener, port)) {
                open.add(port);
            }
        });
        supervisor.accept("ports-open" + open.stream().map(port -> " " + port).collect(Collectors.joining()));
    }

    /// Frees the ports, and reports that none is open. Their connections stay.
    void close(Map<String, Integer> ports) {
        listeners.get().forEach((name, listener) -> {
            Integer port = ports.get(name);
            if (port != null) {
                listener.closePort(port);
            }
        });
        supervisor.accept("ports-open");
    }

    /// Reports that the node has closed all its listeners for good.
    void onStoppedAccepting() {
        supervisor.accept("ports-withdrawn");
    }

    private static boolean tryOpen(Listener listener, int port) {
        try {
            return listener.openPort(port);
        } catch (RuntimeException failure) {
            log.info("Failed to take over a standard port: {}", failure.getMessage());
            return false;
        }
    }
}
