package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The ports of one start. A protocol whose default port is not available is left out on all nodes, because another
/// broker on the machine must not keep the cluster from starting. No other port is checked here.
///
/// @param unavailable the first such port of each protocol that is left out
record PortAssignment(ClusterPorts ports, List<PortSurvey.Finding> unavailable) {
    static PortAssignment of(ClusterOptions options, int nodes, Set<ClientProtocol> wanted, PortCheck check) {
        if (options.portsAuto()) {
            return new PortAssignment(
                    PortChoice.of(check, options.data()).choose(nodes, wanted, options.bases(), options.data()),
                    List.of());
        }
        Set<ClientProtocol> served = EnumSet.noneOf(ClientProtocol.class);
        wanted.stream().filter(options.bases()::names).forEach(served::add);
        ClusterPorts required = ClusterPorts.fixed(nodes, served, options.bases());
        List<PortSurvey.Finding> unavailable = new ArrayList<>();
        for (ClientProtocol protocol : ClientProtocol.values()) {
            if (wanted.contains(protocol) && !served.contains(protocol)) {
                firstUnavailable(PortKey.of(protocol), nodes, required, check)
                        .ifPresentOrElse(unavailable::add, () -> served.add(protocol));
            }
        }
        return new PortAssignment(ClusterPorts.fixed(nodes, served, options.bases()), unavailable);
    }

    private static Optional<PortSurvey.Finding> firstUnavailable(
            PortKey key, int nodes, ClusterPorts required, PortCheck check) {
        return ClusterPorts.names(nodes, key).stream()
                .map(name -> {
                    int port = key.standard() + name.offset();
                    return required.byName().containsValue(port)
                            ? new PortSurvey.Finding(key, name.node(), port, PortState.TAKEN, "this cluster", true)
                            : PortSurvey.find(name, port, check, true);
                })
                .filter(finding -> finding.state() != PortState.FREE)
                .findFirst();
    }

    List<String> warnings() {
        return unavailable.stream().map(PortSurvey.Finding::warning).toList();
    }
}
