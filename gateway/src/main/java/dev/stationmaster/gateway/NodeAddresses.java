package dev.stationmaster.gateway;

import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The addresses of the nodes, from node 1 on. They follow the supervisor, which can add and remove nodes; without
/// one they are those of the configuration. Thread-safe; a call may block briefly.
public final class NodeAddresses {
    private final SupervisorClient supervisor;
    private volatile List<String> brokers;
    private volatile List<String> monitors;

    public NodeAddresses(GatewayConfig config) {
        this.supervisor = new SupervisorClient(
                Optional.ofNullable(config.supervisorSocket()).map(Path::of));
        this.brokers = config.brokers();
        this.monitors = config.monitors();
    }

    /// `nats://host:port` of each node.
    public List<String> brokers() {
        refresh();
        return brokers;
    }

    /// `host:port` of each node's monitoring port.
    public List<String> monitors() {
        refresh();
        return monitors;
    }

    private void refresh() {
        supervisor.recentStatus().map(SupervisorStatus::nodes).ifPresent(nodes -> {
            brokers = nodes.stream().map(node -> "nats://" + node.client()).toList();
            monitors = nodes.stream().map(SupervisorStatus.Node::monitor).toList();
        });
    }
}
