package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.List;
import java.util.Objects;

/// The ready line of `up --json`: names and order are the command line's contract.
///
/// @param problems for each node that did not start, why
/// @param warnings what the start found and the user should review
public record StartedCluster(
        String event,
        List<Node> nodes,
        String rest,
        String api,
        String exporter,
        String postgres,
        long gatewayPid,
        long supervisorPid,
        String data,
        long startupMs,
        List<String> problems,
        SupervisorStatus.Protocols protocols,
        List<String> warnings) {

    public StartedCluster {
        // Earlier releases print none.
        problems = problems == null ? List.of() : List.copyOf(problems);
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
        protocols = Objects.requireNonNullElse(protocols, SupervisorStatus.Protocols.NONE);
    }

    /// A start without warnings.
    public StartedCluster(
            String event,
            List<Node> nodes,
            String rest,
            String api,
            String exporter,
            String postgres,
            long gatewayPid,
            long supervisorPid,
            String data,
            long startupMs,
            List<String> problems,
            SupervisorStatus.Protocols protocols) {
        this(
                event,
                nodes,
                rest,
                api,
                exporter,
                postgres,
                gatewayPid,
                supervisorPid,
                data,
                startupMs,
                problems,
                protocols,
                List.of());
    }

    /// A cluster without MQTT, AMQP and gRPC.
    public StartedCluster(
            String event,
            List<Node> nodes,
            String rest,
            String api,
            String exporter,
            String postgres,
            long gatewayPid,
            long supervisorPid,
            String data,
            long startupMs,
            List<String> problems) {
        this(
                event,
                nodes,
                rest,
                api,
                exporter,
                postgres,
                gatewayPid,
                supervisorPid,
                data,
                startupMs,
                problems,
                SupervisorStatus.Protocols.NONE);
    }

    public record Node(
            int id,
            long pid,
            String client,
            String websocket,
            String monitor,
            String cluster,
            String link,
            ProtocolAddresses protocols) {
        public Node {
            protocols = Objects.requireNonNullElse(protocols, ProtocolAddresses.NONE);
        }

        /// A node without MQTT, AMQP and gRPC.
        public Node(int id, long pid, String client, String websocket, String monitor, String cluster, String link) {
            this(id, pid, client, websocket, monitor, cluster, link, ProtocolAddresses.NONE);
        }
    }

    public String toJson() {
        return JsonFile.JSON.writeValueAsString(this);
    }

    static StartedCluster fromJson(String line) {
        return JsonFile.JSON.readValue(line, StartedCluster.class);
    }
}
