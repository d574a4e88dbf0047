package dev.stationmaster.gateway;

import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The addresses of the nodes, from node 1 on. They follow the supervisor or, without one, the configuration and the
/// cluster's present size. Thread-safe; a call may block briefly.
public final class NodeAddresses {
    private final SupervisorClient supervisor;
    private final GatewayConfig config;
    private volatile Supplier<List<String>> reported = List::of;
    private volatile List<String> brokers;
    private volatile List<String> monitors;

    public NodeAddresses(GatewayConfig config) {
        this.supervisor = new SupervisorClient(
                Optional.ofNullable(config.supervisorSocket()).map(Path::of));
        this.config = config;
        this.brokers = config.brokers();
        this.monitors = config.monitors();
    }

    /// Without a supervisor, follows the nodes that join and leave.
    ///
    /// @param clientAddresses `host:port` of each node, as the cluster last reported; empty while unknown
    public void follow(Supplier<List<String>> clientAddresses) {
        if (config.supervisorSocket() == null
                && config.brokers().size() == config.monitors().size()) {
            reported = clientAddresses;
        }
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

    /// A node that the configuration lacks is assumed to have the monitoring port of node 1.
    private void resize(List<String> clients) {
        String monitorPort = config.monitors().getFirst().replaceFirst(".*:", ":");
        List<String> nextBrokers = new ArrayList<>();
        List<String> nextMonitors = new ArrayList<>();
        for (int index = 0; index < clients.size(); index++) {
            boolean isConfigured = index < config.brokers().size();
            String client = clients.get(index);
            int colon = client.lastIndexOf(':');
            String address =
                    HostNames.withPort(client.substring(0, colon), Integer.parseInt(client.substring(colon + 1)));
            nextBrokers.add(isConfigured ? config.brokers().get(index) : "nats://" + address);
            nextMonitors.add(isConfigured ? config.monitors().get(index) : address.replaceFirst(":\\d+$", monitorPort));
        }
        brokers = List.copyOf(nextBrokers);
        monitors = List.copyOf(nextMonitors);
    }

    private void refresh() {
        List<String> clients = reported.get();
        if (!clients.isEmpty() && clients.stream().allMatch(client -> client.matches(".+:\\d{1,5}"))) {
            resize(clients);
        }
        supervisor.recentStatus().map(SupervisorStatus::nodes).ifPresent(nodes -> {
            brokers = nodes.stream().map(node -> "nats://" + node.client()).toList();
            monitors = nodes.stream().map(SupervisorStatus.Node::monitor).toList();
        });
    }
}
