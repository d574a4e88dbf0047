package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The ports of one start. An internal port that is not available is moved. A protocol whose port is not available is
/// left out on all nodes, because another broker on the machine must not keep the cluster from starting. With
/// [ClusterOptions#movesTakenPorts], every such port is moved instead. Ports that were given are not checked here.
///
/// @param unavailable the first such port of each protocol that is left out
/// @param moves one sentence for each port that was moved
record PortAssignment(ClusterPorts ports, List<PortSurvey.Finding> unavailable, List<String> moves) {
    static PortAssignment of(ClusterOptions options, int nodes, Set<ClientProtocol> wanted, PortCheck check) {
        PortBases bases = options.bases();
        if (options.portsAuto()) {
            return automatic(options, nodes, wanted, PortChoice.of(check, options.data(), bases));
        }
        SavedNetwork saved = SavedNetwork.read(options.data()).withBases(bases);
        Set<ClientProtocol> served = EnumSet.noneOf(ClientProtocol.class);
        wanted.stream()
                .filter(protocol -> options.movesTakenPorts() || bases.names(protocol))
                .forEach(served::add);
        ClusterPorts required = ClusterPorts.fixed(nodes, served, bases, saved);
        List<PortSurvey.Finding> unavailable = new ArrayList<>();
        for (ClientProtocol protocol : ClientProtocol.values()) {
            if (wanted.contains(protocol) && !served.contains(protocol)) {
                firstUnavailable(ClusterPorts.names(nodes, PortKey.of(protocol)), saved, required, check)
                        .ifPresentOrElse(unavailable::add, () -> served.add(protocol));
            }
        }
        PortMoves moves = PortMoves.of(
                ClusterPorts.fixed(nodes, served, bases, saved),
                nodes,
                name -> bases.of(name.key()).isEmpty()
                        && (options.movesTakenPorts() || name.key().isInternal()),
                saved,
                check);
        return new PortAssignment(moves.ports(), unavailable, moves.notices());
    }

    static PortAssignment automatic(ClusterOptions options, int nodes, Set<ClientProtocol> wanted, PortChoice choice) {
        return new PortAssignment(choice.choose(nodes, wanted, options.bases(), options.data()), List.of(), List.of());
    }

    /// The fixed ports of a running cluster with this number of nodes. Only internal ports of added nodes are moved.
    static ClusterPorts extend(ClusterOptions options, ClusterPorts current, int nodes, PortCheck check) {
        PortBases bases = options.bases();
        SavedNetwork saved = SavedNetwork.read(options.data()).withBases(bases).withPorts(current);
        return PortMoves.of(
                        ClusterPorts.fixed(nodes, current.protocols(), PortBases.NONE, saved),
                        nodes,
                        name -> name.key().isInternal()
                                && bases.of(name.key()).isEmpty()
                                && !current.byName().containsKey(name.toString()),
                        saved,
                        check)
                .ports();
    }

    private static Optional<PortSurvey.Finding> firstUnavailable(
            List<ClusterPorts.Name> names, SavedNetwork saved, ClusterPorts required, PortCheck check) {
        return names.stream()
                .map(name -> {
                    int port = saved.port(name);
                    return required.byName().containsValue(port)
                            ? new PortSurvey.Finding(
                                    name.key(), name.node(), port, PortState.TAKEN, "this cluster", true)
                            : PortSurvey.find(name, port, check, true);
                })
                .filter(finding -> finding.state() != PortState.FREE)
                .findFirst();
    }

    List<String> warnings() {
        return unavailable.stream().map(PortSurvey.Finding::warning).toList();
    }
}
