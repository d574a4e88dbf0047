package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.MetadataConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// All that is decided before anything starts, and the configuration of each process that follows from it. Immutable.
///
/// @param host address to bind
/// @param allowedOrigins web pages that may use the cluster, besides those of this machine
/// @param database where the metadata is
record ClusterPlan(
        DataDirectory data,
        ClusterIdentity identity,
        Secrets secrets,
        ClusterPorts ports,
        String host,
        List<String> allowedOrigins,
        ProxySettings proxies,
        MetadataConfig database,
        Optional<ClusterTls> tls,
        SupervisorStatus.Protocols protocols,
        ProtocolSettings protocolSettings) {
    static final int MAX_PAYLOAD = 8 << 20;
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(1);

    static String serverName(int node) {
        return "memphis-" + (node - 1);
    }

    List<Integer> nodes() {
        return IntStream.rangeClosed(1, identity.nodes()).boxed().toList();
    }

    ClusterPlan with(ClusterIdentity newIdentity, ClusterPorts newPorts) {
        return new ClusterPlan(
                data,
                newIdentity,
                secrets,
                newPorts,
                host,
                allowedOrigins,
                proxies,
                database,
                tls,
                protocols,
                protocolSettings);
    }

    /// Where a client on this machine reaches what binds `host`.
    String reachableHost() {
        return host.equals("0.0.0.0") || host.equals("::") ? ClusterOptions.LOOPBACK : host;
    }

    /// With TLS nothing leaves this machine in clear text: the ports that have none stay on the loopback.
    private String inner(String otherwise) {
        return tls.isPresent() ? ClusterOptions.LOOPBACK : otherwise;
    }

    /// Of a port of the gateway.
    String url(PortKey key) {
        return (tls.isPresent() ? "https://" : "http://") + address(key);
    }

    String address(PortKey key, int node) {
        String name = switch (key) {
            case CLUSTER, LINK -> ClusterOptions.LOOPBACK;
            case MONITOR -> inner(reachableHost());
            default -> reachableHost();
        };
        return (name.contains(":") ? "[" + name + "]" : name) + ":" + ports.of(key, node);
    }

    String address(PortKey key) {
        return address(key, 1);
    }

    ProtocolAddresses protocolAddresses(int node) {
        return ProtocolAddresses.from(
                protocol -> ports.protocols().contains(protocol) ? address(PortKey.of(protocol), node) : "");
    }

    /// Writes the node's configuration and returns its file.
    ///
    /// @param diskIds the current ones, since a replacement changes those of `identity`
    Path writeNodeConfig(int node, List<String> diskIds) {
        Path file = data.run().resolve("node-" + node + ".json");
        JsonFile.writeTextIfChanged(file, NodeConfigFile.toJson(nodeConfig(node, diskIds)));
        return file;
    }

    Path writeGatewayConfig(Path socket) {
        Path file = data.run().resolve("gateway.json");
        Map<String, Object> config = new LinkedHashMap<>();
        config.put("host", host);
        config.put(
                "ports",
                Map.of(
                        "rest", ports.of(PortKey.REST),
                        "api", ports.of(PortKey.API),
                        "exporter", ports.of(PortKey.EXPORTER)));
        config.put(
                "brokers",
                nodes().stream()
                        .map(node -> "nats://" + address(PortKey.CLIENT, node))
                        .toList());
        config.put(
                "monitors",
                nodes().stream().map(node -> address(PortKey.MONITOR, node)).toList());
        config.put("internalUser", secrets.internalUser());
        config.put("internalPassword", secrets.internalPassword());
        config.put(
                "metadata",
                Map.of(
                        "jdbcUrl", database.jdbcUrl(),
                        "user", database.user(),
                        "password", database.password()));
        config.put("supervisorSocket", socket.toString());
        config.put("dataDirectory", data.root().toString());
        config.put("jwtSecret", secrets.jwtSecret());
        config.put("refreshJwtSecret", secrets.refreshJwtSecret());
        config.put("encryptionKey", secrets.encryptionKey());
        config.put("allowedOrigins", allowedOrigins);
        config.put("trustedProxies", proxies.trustedProxies());
        config.put("connectionToken", secrets.connectionToken());
        tls.ifPresent(files -> config.put(
                "tls", new GatewayConfig.Tls(files.ofListeners(), files.ofOwnClients(), files.ofOtherClients())));
        JsonFile.write(file, config);
        return file;
    }

    Credentials credentials(boolean rootPasswordKnown) {
        return new Credentials(
                "root",
                rootPasswordKnown ? secrets.rootPassword() : "",
                secrets.internalUser(),
                secrets.internalPassword(),
                database.jdbcUrl(),
                database.user(),
                database.password(),
                secrets.connectionToken(),
                tls.map(ClusterTls::ofOwnClients).orElse(TlsFiles.NONE));
    }

    private NodeConfig nodeConfig(int node, List<String> diskIds) {
        return new NodeConfig(
                node,
                serverName(node),
                identity.name(),
                secrets.clusterSecret(),
                data.node(node),
                inner(host),
                new NodeConfig.Ports(
                        ports.of(PortKey.CLIENT, node),
                        ports.of(PortKey.WEBSOCKET, node),
                        ports.of(PortKey.MONITOR, node),
                        ports.of(PortKey.CLUSTER, node),
                        ports.of(PortKey.LINK, node)),
                nodes().stream()
                        .map(other -> member(other, diskIds.get(other - 1)))
                        .toList(),
                identity.sync().equals("interval") ? NodeConfig.Sync.INTERVAL : NodeConfig.Sync.ALWAYS,
                SYNC_INTERVAL,
                MAX_PAYLOAD,
                new NodeConfig.Access(
                        true, secrets.internalUser(), secrets.internalPassword(), secrets.connectionToken(), List.of()),
                Optional.of(new NodeConfig.Metadata(database.jdbcUrl(), database.user(), database.password())),
                allowedOrigins,
                tls.map(files -> new NodeConfig.Tls(host, reachableHost(), files.ofListeners())),
                NodeConfig.Timeouts.DEFAULT,
                new NodeConfig.Network(ClusterOptions.LOOPBACK, reachableHost(), Optional.empty()),
                protocolSettings.forNode(ports.protocols(), key -> ports.of(key, node)));
    }

    NodeConfig.Member member(int node, String diskId) {
        return new NodeConfig.Member(
                node,
                diskId,
                ClusterOptions.LOOPBACK,
                ports.of(PortKey.CLIENT, node),
                ports.of(PortKey.CLUSTER, node),
                ports.of(PortKey.LINK, node));
    }
}
