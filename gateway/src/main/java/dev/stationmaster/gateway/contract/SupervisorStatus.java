package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.NodeHealth;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The reply to `status` on the supervisor's socket, and what `stationmaster status --json` prints.
///
/// The supervisor knows only processes: in its reply `healthy` means "running", and `health` is `unknown`. The
/// command asks the nodes and replaces these with their own assessments.
///
/// @param state of the supervisor: `starting`, `running` or `stopping`
/// @param health of the cluster: `healthy`, `degraded`, `down` or `unknown`
/// @param scaling null unless the number of nodes is being changed
/// @param standardPorts null from a supervisor of an earlier release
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
        Releases release,
        String health,
        @Nullable ScaleProgress scaling,
        Protocols protocols,
        @Nullable StandardPorts standardPorts) {

    /// The status of a supervisor that does not hand over the standard ports.
    public SupervisorStatus(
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
            Releases release,
            String health,
            @Nullable ScaleProgress scaling,
            Protocols protocols) {
        this(
                ok,
                running,
                state,
                name,
                sync,
                nodes,
                gateway,
                postgres,
                supervisorPid,
                rest,
                api,
                exporter,
                uptimeMs,
                data,
                release,
                health,
                scaling,
                protocols,
                null);
    }

    /// The status of a cluster without MQTT, AMQP and gRPC.
    public SupervisorStatus(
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
            Releases release,
            String health,
            @Nullable ScaleProgress scaling) {
        this(
                ok,
                running,
                state,
                name,
                sync,
                nodes,
                gateway,
                postgres,
                supervisorPid,
                rest,
                api,
                exporter,
                uptimeMs,
                data,
                release,
                health,
                scaling,
                Protocols.NONE);
    }
    /// The status of a cluster that is not being scaled.
    public SupervisorStatus(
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
            Releases release,
            String health) {
        this(
                ok,
                running,
                state,
                name,
                sync,
                nodes,
                gateway,
                postgres,
                supervisorPid,
                rest,
                api,
                exporter,
                uptimeMs,
                data,
                release,
                health,
                null);
    }

    /// A status whose `health` is `unknown`.
    public SupervisorStatus(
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
        this(
                ok,
                running,
                state,
                name,
                sync,
                nodes,
                gateway,
                postgres,
                supervisorPid,
                rest,
                api,
                exporter,
                uptimeMs,
                data,
                release,
                "unknown");
    }

    /// This status with what the processes report about themselves.
    public SupervisorStatus assessed(String health, List<Node> nodes, Service gateway) {
        return assessed(health, nodes, gateway, postgres);
    }

    /// The same with the state of the database.
    public SupervisorStatus assessed(String health, List<Node> nodes, Service gateway, Service postgres) {
        return new SupervisorStatus(
                ok,
                running,
                state,
                name,
                sync,
                nodes,
                gateway,
                postgres,
                supervisorPid,
                rest,
                api,
                exporter,
                uptimeMs,
                data,
                release,
                health,
                scaling,
                protocols,
                standardPorts);
    }

    /// How MQTT, AMQP and gRPC are served. Their addresses are those of each node.
    ///
    /// @param mqttAnonymous the user as whom MQTT clients without credentials act; `""` if they are refused
    /// @param warnings for each protocol that was asked for and is off, why
    /// @param localLogin whether programs on this machine may connect without credentials of their own
    public record Protocols(String mqttAnonymous, List<String> warnings, boolean localLogin) {
        public static final Protocols NONE = new Protocols("", List.of());

        public Protocols(String mqttAnonymous, List<String> warnings) {
            this(mqttAnonymous, warnings, false);
        }

        public Protocols {
            warnings = List.copyOf(warnings);
        }
    }

    /// Each as `--version` says it.
    ///
    /// @param running that of nodes and gateway; while they are restarted, the one before
    /// @param waiting what is installed and waits for a restart; `""` when they all run it
    /// @param supervisor its own, which changes with the next start of the cluster
    public record Releases(String running, String waiting, String supervisor) {}

    /// @param state `healthy`, `degraded`, `unknown` (it runs but does not respond), `starting`, `stopped`,
    /// `killed`, `crashed` or `restarting`
    /// @param reason why it is not healthy, `""` otherwise
    /// @param pid null when it does not run
    /// @param release that it runs, or will be started as
    /// @param health the node's own assessment; null if it was not asked, did not respond or runs an earlier
    /// release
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
            String release,
            @Nullable NodeHealth health,
            ProtocolAddresses protocols) {
        public Node {
            release = Objects.requireNonNullElse(release, "");
            protocols = Objects.requireNonNullElse(protocols, ProtocolAddresses.NONE);
        }

        /// A node without MQTT, AMQP and gRPC.
        public Node(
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
                String release,
                @Nullable NodeHealth health) {
            this(
                    id,
                    state,
                    reason,
                    pid,
                    restarts,
                    lastExit,
                    startedAt,
                    client,
                    websocket,
                    monitor,
                    cluster,
                    link,
                    release,
                    health,
                    ProtocolAddresses.NONE);
        }

        /// A node that was not asked for its health.
        public Node(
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
            this(
                    id, state, reason, pid, restarts, lastExit, startedAt, client, websocket, monitor, cluster, link,
                    release, null);
        }

        /// This node with what it reports about itself.
        public Node assessed(String state, String reason, @Nullable NodeHealth health) {
            return new Node(
                    id, state, reason, pid, restarts, lastExit, startedAt, client, websocket, monitor, cluster, link,
                    release, health, protocols);
        }
    }

    /// @param at milliseconds since 1970
    /// @param failureCode with which it refused to start, such as `SM-DISK-IDENTITY`; `""` if it did not, or was
    /// started or stopped since; null from a supervisor of an earlier release
    public record Exit(int code, long at, @Nullable String failureCode) {
        public Exit(int code, long at) {
            this(code, at, null);
        }
    }

    /// @param pid null when it does not run, or is not ours
    /// @param port 0 where it is not ours
    public record Service(String state, @Nullable Long pid, int port) {}

    public SupervisorStatus {
        nodes = List.copyOf(nodes);
        // A supervisor of an older version may still run.
        release = Objects.requireNonNullElse(release, new Releases("", "", ""));
        health = Objects.requireNonNullElse(health, "unknown");
        protocols = Objects.requireNonNullElse(protocols, Protocols.NONE);
    }
}
