package dev.stationmaster.engine;

import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the configuration of a node without a supervisor must satisfy, beyond the types of its fields.
final class NodeConfigRules {
    private static final int PORT_MAX = 65_535;
    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    private NodeConfigRules() {}

    /// @throws InvalidInputException naming the first field that is wrong
    static void check(NodeConfig config) {
        require(!config.clusterName().isBlank(), "clusterName must not be empty");
        require(!config.secret().isBlank(), "secret must not be empty");
        require(config.metadata().isPresent(), "metadata is missing");
        require(
                config.metadata().orElseThrow().jdbcUrl().startsWith("jdbc:postgresql://"),
                "metadata.jdbcUrl must start with jdbc:postgresql://");
        requireRange("maxPayload", config.maxPayload(), 1024, PAYLOAD_BYTES_MAX);
        requireRange("syncIntervalMillis", config.syncInterval().toMillis(), 1, 60_000);
        HostNames.check("host", config.host());
        HostNames.check("peerHost", config.peerHost());
        config.tls().ifPresent(tls -> HostNames.check("tls.host", tls.host()));
        checkMembers(config.members());
        checkPorts(config);
        checkProtocols(config);
        checkPeerTls(config);
    }

    private static void checkMembers(List<NodeConfig.Member> members) {
        require(
                List.of(1, 3, 5).contains(members.size()),
                "members must list 1, 3 or 5 nodes, but lists " + members.size());
        Set<String> addresses = new HashSet<>();
        for (int index = 0; index < members.size(); index++) {
            NodeConfig.Member member = members.get(index);
            String path = "members[" + index + "].";
            require(member.node() == index + 1, path + "node must be " + (index + 1) + ", but is " + member.node());
            require(member.diskId().matches("[0-9a-f]{1,64}"), path + "diskId must be 1 to 64 hexadecimal digits");
            HostNames.check(path + "host", member.host());
            requireRange(path + "clientPort", member.clientPort(), 1, PORT_MAX);
            requireRange(path + "clusterPort", member.clusterPort(), 1, PORT_MAX);
            requireRange(path + "linkPort", member.linkPort(), 1, PORT_MAX);
            for (int port : List.of(member.clusterPort(), member.linkPort())) {
                String address = member.host() + ":" + port;
                require(addresses.add(address), "members lists the address " + address + " twice");
            }
        }
    }

    private static void checkPorts(NodeConfig config) {
        NodeConfig.Ports ports = config.ports();
        NodeConfig.Member own = config.members().get(config.node() - 1);
        requireRange("ports.client", ports.client(), 1, PORT_MAX);
        requireRange("ports.websocket", ports.websocket(), -1, PORT_MAX);
        requireRange("ports.monitor", ports.monitor(), -1, PORT_MAX);
        require(
                ports.cluster() == own.clusterPort() && ports.link() == own.linkPort(),
                "ports.cluster and ports.link are " + ports.cluster() + " and " + ports.link() + ", but members lists "
                        + own.clusterPort() + " and " + own.linkPort() + " for node " + own.node());
    }

    private static void checkProtocols(NodeConfig config) {
        NodeConfig.Ports ports = config.ports();
        Map<Integer, String> fields = new HashMap<>();
        fields.put(ports.client(), "ports.client");
        fields.put(ports.websocket(), "ports.websocket");
        fields.put(ports.monitor(), "ports.monitor");
        fields.put(ports.cluster(), "ports.cluster");
        fields.put(ports.link(), "ports.link");
        checkProtocolPort("protocols.mqtt", config.protocols().mqtt(), fields);
        checkProtocolPort("protocols.amqp", config.protocols().amqp(), fields);
        checkProtocolPort("protocols.grpc", config.protocols().grpc(), fields);
    }

    /// @param fields the field that uses each port so far
    private static void checkProtocolPort(String field, int port, Map<Integer, String> fields) {
        if (port != -1) {
            require(
                    port >= 1 && port <= PORT_MAX,
                    field + " must be between 1 and " + PORT_MAX + ", or -1 for off, but is " + port);
            String other = fields.put(port, field);
            require(other == null, field + " and " + other + " are both " + port);
        }
    }

    private static void checkPeerTls(NodeConfig config) {
        if (config.network().peerTls().isPresent()) {
            TlsFiles files = config.network().peerTls().get();
            require(
                    !files.certificate().isEmpty()
                            && !files.key().isEmpty()
                            && !files.trusted().isEmpty(),
                    "peerTls.certificate, peerTls.key and peerTls.trusted must not be empty");
            return;
        }
        requireLoopback(config.peerHost());
        config.members().forEach(member -> requireLoopback(member.host()));
    }

    private static void requireLoopback(String host) {
        require(
                HostNames.isLoopback(host),
                "peerTls is required, because Raft and the link use " + host
                        + ", which is not a loopback address; `stationmaster hosts init` creates the certificates");
    }

    private static void requireRange(String field, long value, long min, long max) {
        require(value >= min && value <= max, field + " must be between " + min + " and " + max + ", but is " + value);
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new InvalidInputException(problem);
        }
    }
}
