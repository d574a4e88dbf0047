package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// All ports of one cluster, by name: `client-1`, …, `rest`, `api`, `exporter`, `postgres`, and `mqtt-1`, … for
/// the protocols that are on. Immutable, in a fixed order.
record ClusterPorts(Map<String, Integer> byName) {
    static final int NODES_MAX = 5;

    /// What listens on one port.
    record Name(PortKey key, int node) {
        @Override
        public String toString() {
            return key.perNode() ? key.word() + "-" + node : key.word();
        }

        /// In a sentence: "client port of node 2".
        String words() {
            return key.perNode() ? key.word() + " port of node " + node : key.word() + " port";
        }

        int offset() {
            return key.perNode() ? (node - 1) * 10 : 0;
        }
    }

    static List<Name> names(int nodes, Set<ClientProtocol> protocols) {
        return Arrays.stream(PortKey.values())
                .filter(key -> key.protocol().map(protocols::contains).orElse(true))
                .flatMap(key -> names(nodes, key).stream())
                .toList();
    }

    static List<Name> names(int nodes, PortKey key) {
        return IntStream.rangeClosed(1, key.perNode() ? nodes : 1)
                .mapToObj(node -> new Name(key, node))
                .toList();
    }

    /// The standard ports, with the bases that were given.
    static ClusterPorts fixed(int nodes, Set<ClientProtocol> protocols, PortBases bases) {
        return fixed(nodes, protocols, bases, SavedNetwork.DEFAULT);
    }

    /// The saved ports, with the bases that were given.
    static ClusterPorts fixed(int nodes, Set<ClientProtocol> protocols, PortBases bases, SavedNetwork saved) {
        SavedNetwork network = saved.withBases(bases);
        Map<String, Integer> ports = new LinkedHashMap<>();
        Map<Integer, Name> users = new LinkedHashMap<>();
        for (Name name : names(nodes, protocols)) {
            int port = network.port(name);
            if (port > 65_535) {
                throw ClusterException.wrongUsage("the " + name.words() + " must be between 1 and 65535, got " + port);
            }
            Name other = users.put(port, name);
            if (other != null) {
                throw ClusterException.wrongUsage(
                        "port " + port + " is assigned to both the " + other.words() + " and the " + name.words());
            }
            ports.put(name.toString(), port);
        }
        return new ClusterPorts(ports);
    }

    /// Without the ports of higher nodes.
    ClusterPorts upTo(int nodes) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        names(nodes, protocols()).forEach(name -> ports.put(name.toString(), of(name.key(), name.node())));
        return new ClusterPorts(ports);
    }

    /// The ports of node 1 on which clients connect, by key.
    Map<String, Integer> standard() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        names(1, protocols()).stream()
                .map(Name::key)
                .filter(key -> key == PortKey.CLIENT
                        || key == PortKey.WEBSOCKET
                        || key.protocol().isPresent())
                .forEach(key -> ports.put(key.word(), of(key)));
        return ports;
    }

    /// The protocols that have ports.
    Set<ClientProtocol> protocols() {
        return Arrays.stream(ClientProtocol.values())
                .filter(protocol -> byName.containsKey(new Name(PortKey.of(protocol), 1).toString()))
                .collect(Collectors.toUnmodifiableSet());
    }

    int of(PortKey key, int node) {
        Integer port = byName.get(new Name(key, node).toString());
        if (port == null) {
            throw new IllegalStateException("no " + key.word() + " port for node " + node + " in " + byName);
        }
        return port;
    }

    int of(PortKey key) {
        return of(key, 1);
    }
}
