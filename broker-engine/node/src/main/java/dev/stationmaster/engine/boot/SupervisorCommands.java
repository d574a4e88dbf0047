package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.replication.Isolation;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/// The lines that a supervisor writes to a node's standard input. Only the node's parent process holds that pipe.
final class SupervisorCommands {
    /// The isolated node, whether that is this one, and the duration in milliseconds.
    private static final Pattern ISOLATE = Pattern.compile("isolate (\\d{1,2}) (local|peer) (\\d{1,9})");

    private volatile boolean isClusterStopping;

    /// Whether the supervisor has announced that it stops all nodes.
    boolean isClusterStopping() {
        return isClusterStopping;
    }

    /// Ignores unknown lines, which may be commands of a later release.
    void run(String line) {
        if (line.equals("cluster-stop")) {
            isClusterStopping = true;
            return;
        }
        Matcher isolate = ISOLATE.matcher(line);
        if (!isolate.matches()) {
            return;
        }
        int node = Integer.parseInt(isolate.group(1));
        Duration duration = Duration.ofMillis(Long.parseLong(isolate.group(3)));
        Isolation.set(node, isolate.group(2).equals("local"), duration);
        LoggerFactory.getLogger(SupervisorCommands.class)
                .warn("Failure drill: node {} is {}", node, duration.isZero() ? "no longer isolated" : "isolated");
    }
}
