package dev.stationmaster.desktop.shell;

import dev.stationmaster.gateway.contract.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The ports in the status bar: those of the first node that responds, and of the services that do.
final class OpenPorts {
    private static final Set<String> RESPONDING = Set.of("healthy", "degraded");

    private OpenPorts() {}

    static List<String> of(ClusterView view) {
        Optional<ClusterView.Node> node = view.nodes().stream()
                .filter(one -> RESPONDING.contains(one.state()))
                .findFirst();
        Stream<String> services = view.services().stream()
                .filter(service -> RESPONDING.contains(service.state()))
                .flatMap(service -> service.ports().stream().map(String::valueOf));
        return Stream.concat(
                        Stream.concat(node.stream().map(ClusterView.Node::client), services),
                        node.stream().flatMap(one -> Stream.of(one.websocket(), one.monitor())))
                .map(address -> address.substring(address.lastIndexOf(':') + 1))
                .filter(port -> !port.isEmpty())
                .distinct()
                .toList();
    }
}
