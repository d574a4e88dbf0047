package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import java.util.List;
import java.util.stream.Stream;

/// The ports that only the cluster view reports: those of the nodes' monitoring and of the database.
public final class OpenPorts {

    public record Port(String name, String number) {
        public String text() {
            return name + " " + number;
        }
    }

    private OpenPorts() {}

    /// Omits the nodes and services that are down.
    public static List<Port> of(ClusterView view) {
        Stream<Port> monitoring = view.nodes().stream()
                .filter(node -> NodeStatus.of(node.state()).isServing()
                        && !node.monitor().isEmpty())
                .map(node -> port(t("cluster.monitoring"), node.monitor()));
        Stream<Port> database = view.services().stream()
                .filter(service -> service.name().equals("database")
                        && NodeStatus.of(service.state()).isServing())
                .flatMap(
                        service -> service.ports().stream().map(number -> new Port(service.name(), number.toString())));
        return Stream.concat(monitoring, database).distinct().toList();
    }

    private static Port port(String name, String address) {
        return new Port(name, address.substring(address.lastIndexOf(':') + 1));
    }
}
