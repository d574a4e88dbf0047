package dev.stationmaster.desktop.cluster;

import java.util.List;
import java.util.stream.Stream;

/// What a start would find on each of its ports, without starting anything.
public final class PortSurvey {
    private PortSurvey() {}

    /// @param holder who has a taken one, `""` where the system does not tell
    /// @param isOptional true for an unavailable default port of a protocol, without which the cluster starts
    public record Finding(PortKey key, int node, int port, PortState state, String holder, boolean isOptional) {
        /// A port that the cluster needs.
        public Finding(PortKey key, int node, int port, PortState state, String holder) {
            this(key, node, port, state, holder, false);
        }

        /// Why the protocol of an optional port is off, and how to turn it on.
        public String warning() {
            String cause = state == PortState.RESERVED
                    ? "reserved by the operating system"
                    : "in use" + (holder.isEmpty() ? "" : " by " + holder);
            return key.protocol().orElseThrow().title() + " is off, because port " + port + " is " + cause
                    + "; free the port, or use `--port-base " + key.word() + "=PORT`";
        }
    }

    /// In the order of nodes and keys. With `portsAuto` the ports are those that would be chosen, so all are free.
    public static List<Finding> of(ClusterOptions options) {
        int nodes = storedNodes(options.data()) > 0
                ? storedNodes(options.data())
                : options.nodes().orElse(1);
        PortCheck check = new PortCheck(options.host());
        PortAssignment assignment =
                PortAssignment.of(options, nodes, ProtocolSettings.of(options).wanted(), check);
        ClusterPorts ports = assignment.ports();
        Stream<Finding> assigned = ClusterPorts.names(nodes, ports.protocols()).stream()
                .map(name -> find(name, ports.of(name.key(), name.node()), check, false));
        return Stream.concat(assigned, assignment.unavailable().stream()).toList();
    }

    /// The node count that the directory was made for, 0 when it is new.
    public static int storedNodes(DataDirectory data) {
        return JsonFile.read(data.clusterFile(), ClusterIdentity.class)
                .map(ClusterIdentity::nodes)
                .orElse(0);
    }

    static Finding find(ClusterPorts.Name name, int port, PortCheck check, boolean isOptional) {
        PortState state = check.state(port);
        String holder = state == PortState.TAKEN ? PortHolder.of(port).orElse("") : "";
        return new Finding(name.key(), name.node(), port, state, holder, isOptional);
    }
}
