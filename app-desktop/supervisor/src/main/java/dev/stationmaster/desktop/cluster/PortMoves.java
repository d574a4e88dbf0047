package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The ports of a cluster after single ones that are not available have been replaced.
///
/// @param notices one sentence for each port that was moved
record PortMoves(ClusterPorts ports, List<String> notices) {
    /// The ports directly above an internal one, such as 5433, are often wanted by the user's own programs.
    private static final int INTERNAL_DISTANCE = 10_000;

    private static final int PORT_MAX = 65_535;

    /// @param mayMove the other ports are neither checked nor moved
    static PortMoves of(
            ClusterPorts wanted, int nodes, Predicate<ClusterPorts.Name> mayMove, SavedNetwork saved, PortCheck check) {
        // Nodes and protocols that are added later must find their ports free.
        Set<Integer> used = new HashSet<>(wanted.byName().values());
        ClusterPorts.names(ClusterPorts.NODES_MAX, EnumSet.allOf(ClientProtocol.class))
                .forEach(name -> used.add(saved.port(name)));
        Map<String, Integer> ports = new LinkedHashMap<>(wanted.byName());
        List<String> notices = new ArrayList<>();
        for (ClusterPorts.Name name : ClusterPorts.names(nodes, wanted.protocols())) {
            int port = wanted.of(name.key(), name.node());
            if (mayMove.test(name) && !check.isFree(port)) {
                int replacement = firstFree(name, used, port, check);
                used.add(replacement);
                ports.put(name.toString(), replacement);
                notices.add("Port " + port + " is not available, so the " + name.words() + " is now " + replacement);
            }
        }
        return new PortMoves(new ClusterPorts(ports), notices);
    }

    private static int firstFree(ClusterPorts.Name name, Set<Integer> used, int taken, PortCheck check) {
        int first = name.key().isInternal() ? name.key().standard() + name.offset() + INTERNAL_DISTANCE : taken + 1;
        for (int port = first; port <= PORT_MAX; port++) {
            if (!used.contains(port) && check.isFree(port)) {
                return port;
            }
        }
        throw PortCheck.taken(name.words(), taken);
    }
}
