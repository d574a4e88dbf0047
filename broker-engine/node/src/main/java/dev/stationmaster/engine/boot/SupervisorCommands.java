package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.replication.Isolation;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The lines that a supervisor writes to a node's standard input. Only the node's parent process holds that pipe.
final class SupervisorCommands {
    /// The isolated node, whether that is this one, and the duration in milliseconds.
    private static final Pattern ISOLATE = Pattern.compile("isolate (\\d{1,2}) (local|peer) (\\d{1,9})");

    /// Such as `open-ports client=6666 mqtt=1883`.
    private static final Pattern PORTS = Pattern.compile("(open|close)-ports((?: [a-z]+=\\d{1,5})*)");

    private volatile boolean isClusterStopping;
    private volatile @Nullable PortHandover handover;

    void setPortHandover(PortHandover ofNode) {
        handover = ofNode;
    }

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
        Matcher ports = PORTS.matcher(line);
        PortHandover ofNode = handover;
        if (ports.matches() && ofNode != null) {
            if (ports.group(1).equals("open")) {
                ofNode.open(parsePorts(ports.group(2)));
            } else {
                ofNode.close(parsePorts(ports.group(2)));
            }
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

    private static Map<String, Integer> parsePorts(String arguments) {
        return Arrays.stream(arguments.split(" "))
                .filter(argument -> !argument.isEmpty())
                .map(argument -> argument.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.parseInt(pair[1]), (first, _) -> first));
    }
}
