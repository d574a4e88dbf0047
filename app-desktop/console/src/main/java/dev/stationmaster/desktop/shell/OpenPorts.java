package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The ports of the first node that responds and of the services that do, with their names.
public final class OpenPorts {

    /// In the order in which the gateway reports its ports.
    private static final List<String> GATEWAY_KEYS = List.of("port.rest", "port.dashboard", "port.metrics");

    public record Port(String name, String number) {
        public String text() {
            return name + " " + number;
        }
    }

    private OpenPorts() {}

    /// Those that users need most come first, because a narrow window shows only the first few.
    static List<Port> of(ClusterView view) {
        Optional<ClusterView.Node> node = view.nodes().stream()
                .filter(one -> NodeStatus.of(one.state()).isServing())
                .findFirst();
        List<Port> services = view.services().stream()
                .filter(service -> NodeStatus.of(service.state()).isServing())
                .flatMap(service -> of(service).stream())
                .toList();
        List<Port> ports = new ArrayList<>();
        node.ifPresent(one -> ports.add(port(t("port.clients"), one.client())));
        for (String name : List.of(t("port.dashboard"), t("port.rest"))) {
            services.stream().filter(port -> port.name.equals(name)).forEach(ports::add);
        }
        node.ifPresent(one -> {
            one.protocols()
                    .served()
                    .forEach(protocol ->
                            ports.add(port(protocol.title(), one.protocols().of(protocol))));
            ports.add(port(t("cluster.websocket"), one.websocket()));
            ports.add(port(t("cluster.monitoring"), one.monitor()));
        });
        ports.addAll(services);
        return ports.stream().filter(port -> !port.number.isEmpty()).distinct().toList();
    }

    public static List<Port> of(ClusterView.Service service) {
        List<Port> ports = new ArrayList<>();
        for (int i = 0; i < service.ports().size(); i++) {
            boolean isNamed = service.name().equals("gateway") && i < GATEWAY_KEYS.size();
            ports.add(new Port(
                    isNamed ? t(GATEWAY_KEYS.get(i)) : service.name(),
                    String.valueOf(service.ports().get(i))));
        }
        return ports;
    }

    private static Port port(String name, String address) {
        return new Port(name, address.substring(address.lastIndexOf(':') + 1));
    }
}
