package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Answer to `status` on the supervisor's socket, and what `stationmaster status --json` prints: its processes as
/// it sees them.
public record SupervisorStatus(
        boolean ok,
        boolean running,
        String state,
        String name,
        String sync,
        List<Node> nodes,
        Service gateway,
        Service postgres,
        long supervisorPid,
        String rest,
        String api,
        String exporter,
        long uptimeMs,
        String data,
        Releases release) {
    /// Each as `--version` says it.
    ///
    /// @param running that of nodes and gateway; while they are restarted, the one before
    /// @param waiting what is installed and waits for a restart; `""` when they all run it
    /// @param supervisor its own, which changes with the next start of the cluster
    public record Releases(String running, String waiting, String supervisor) {}

    /// @param state `healthy`, `degraded` (its disk is full), `starting`, `stopped`, `killed`, `crashed` or
    /// `restarting`
    /// @param reason why it is not healthy, `""` otherwise
    /// @param pid null when it does not run
    /// @param release that it runs, or will be started as
    public record Node(
            int id,
            String state,
            String reason,
            @Nullable Long pid,
            int restarts,
            @Nullable Exit lastExit,
            long startedAt,
            String client,
            String websocket,
            String monitor,
            String cluster,
            String link,
            String release) {
        public Node {
            release = Objects.requireNonNullElse(release, "");
        }
    }

    /// @param at milliseconds since 1970
    public record Exit(int code, long at) {}

    /// @param pid null when it does not run, or is not ours
    /// @param port 0 where it is not ours
    public record Service(String state, @Nullable Long pid, int port) {}

    public SupervisorStatus {
        nodes = List.copyOf(nodes);
        // A supervisor of an older version may still run.
        release = Objects.requireNonNullElse(release, new Releases("", "", ""));
    }
}
