package dev.stationmaster.desktop.cluster;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/// What a failure drill does to a node.
public enum Fault {
    KILL_LEADER,
    STOP_NODE,
    FREEZE_NODE,
    ISOLATE_NODE,
    LOSE_DISK;

    public static final int SECONDS_DEFAULT = 10;
    public static final int SECONDS_MAX = 100;

    /// The name on the command line and in reports.
    @JsonValue
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Fault parse(String id) {
        return Arrays.stream(values())
                .filter(fault -> fault.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ClusterException.wrongUsage("Unknown drill '" + id + "'. Expected one of: "
                        + Arrays.stream(values()).map(Fault::id).collect(Collectors.joining(", "))));
    }
}
