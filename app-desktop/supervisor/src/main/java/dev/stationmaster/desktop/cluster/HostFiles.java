package dev.stationmaster.desktop.cluster;

import static dev.stationmaster.desktop.cluster.HostCertificates.CERTIFICATE;
import static dev.stationmaster.desktop.cluster.HostCertificates.TRUSTED;
import static dev.stationmaster.desktop.cluster.HostDirectories.GATEWAY_FILE;
import static dev.stationmaster.desktop.cluster.HostDirectories.NODE_FILE;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.PasswordHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/// The files of a cluster on several machines: one directory for each node and gateway, to be copied to its host, one
/// for clients, and the CA, which stays.
public final class HostFiles {
    /// Allows for a network and for volumes with slow fsyncs.
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    static final String ALL_ADDRESSES = "0.0.0.0";
    private static final String DATA = "data";
    private static final TlsFiles LISTENER = new TlsFiles(CERTIFICATE, CERTIFICATE, "");

    private final HostDirectories directories;
    private final HostCertificates certificates;

    public HostFiles(Path root) {
        this.directories = new HostDirectories(root);
        this.certificates = new HostCertificates(root);
    }

    /// Creates a new cluster's files.
    ///
    /// @return the directories of the nodes, then those of the gateways
    public List<Path> create(HostsPlan plan, Instant now) {
        if (!directories.isEmpty()) {
            throw ClusterException.failed(
                    "SM-DATA",
                    directories.root() + " is not empty; use a new directory, so that no cluster's CA is overwritten");
        }
        String cluster = certificates.createAuthority(now);
        Secrets secrets = Secrets.random(plan.rootPassword(), plan.postgresUrl(), "");
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, plan.nodes().size())
                .mapToObj(node -> member(node, plan.nodes().get(node - 1)))
                .toList();
        List<Path> created = new ArrayList<>();
        for (NodeConfig.Member member : members) {
            Path directory = directories.create("node-" + member.node());
            NodeConfig config = nodeConfig(plan, cluster, secrets, members, member);
            JsonFile.writeText(directory.resolve(NODE_FILE), NodeConfigFile.toJson(config));
            certificates.issueToNode(member.node(), plan.namesOf(member.host()), now);
            created.add(directory);
        }
        GatewayFile gateway = gatewayFile(plan, secrets);
        for (int number = 1; number <= plan.gateways().size(); number++) {
            Path directory = directories.create("gateway-" + number);
            JsonFile.write(directory.resolve(GATEWAY_FILE), gateway);
            List<String> names = plan.namesOf(plan.gateways().get(number - 1));
            certificates.issue(directory, names, List.of(), now);
            created.add(directory);
        }
        return created;
    }

    /// Gives each node and gateway a new key and a certificate for the same names.
    ///
    /// @return the files that changed
    public List<Path> renew(Instant now) {
        return certificates.renew(now);
    }

    /// Gives the node a new disk ID, with which it rejoins the cluster empty.
    ///
    /// @return the file that changed
    public Path replace(int node) {
        Path file = directories.node(node).resolve(NODE_FILE);
        if (!Files.exists(file)) {
            throw ClusterException.failed("SM-CONFIG", "node " + node + " not found: " + file + " does not exist");
        }
        if (NodeService.read(file).config().members().size() == 1) {
            throw ClusterException.failed(
                    "SM-NO-QUORUM", "node " + node + " cannot be replaced: it is the only node; restore a backup");
        }
        ObjectNode config = JsonFile.read(file, ObjectNode.class).orElseThrow();
        ((ObjectNode) config.path("members").path(node - 1))
                .put("diskId", ClusterIdentity.randomHex(HostDisk.ID_BYTES));
        JsonFile.write(file, config.put("replacement", true));
        return file;
    }

    static String serverName(int node) {
        return "memphis-" + (node - 1);
    }

    static NodeConfig.Ports ports(NodeConfig.Member own) {
        return new NodeConfig.Ports(
                own.clientPort(),
                PortKey.WEBSOCKET.standard(),
                PortKey.MONITOR.standard(),
                own.clusterPort(),
                own.linkPort());
    }

    static NodeConfig.Member member(int node, String host) {
        return new NodeConfig.Member(
                node,
                ClusterIdentity.randomHex(HostDisk.ID_BYTES),
                host,
                PortKey.CLIENT.standard(),
                PortKey.CLUSTER.standard(),
                PortKey.LINK.standard());
    }

    private static NodeConfig nodeConfig(
            HostsPlan plan, String cluster, Secrets secrets, List<NodeConfig.Member> members, NodeConfig.Member own) {
        MetadataConfig database = ExternalDatabase.parse(plan.postgresUrl());
        ProtocolSettings protocols = ProtocolSettings.NEW_CLUSTER.with(plan.protocols());
        return new NodeConfig(
                own.node(),
                serverName(own.node()),
                cluster,
                secrets.clusterSecret(),
                Path.of(DATA),
                ALL_ADDRESSES,
                ports(own),
                members,
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                ClusterPlan.MAX_PAYLOAD,
                new NodeConfig.Access(true, secrets.internalUser(), secrets.internalPassword(), "", List.of()),
                Optional.of(new NodeConfig.Metadata(database.jdbcUrl(), database.user(), database.password())),
                List.of(),
                plan.clientTls() ? Optional.of(new NodeConfig.Tls(ALL_ADDRESSES, "", LISTENER)) : Optional.empty(),
                NodeConfig.Timeouts.DEFAULT.withElection(ELECTION_TIMEOUT),
                new NodeConfig.Network("", "", Optional.of(new TlsFiles(CERTIFICATE, CERTIFICATE, TRUSTED))),
                protocols.forNode(protocols.wanted(), PortKey::standard));
    }

    private static GatewayFile gatewayFile(HostsPlan plan, Secrets secrets) {
        MetadataConfig database = ExternalDatabase.parse(plan.postgresUrl());
        return new GatewayFile(
                ALL_ADDRESSES,
                GatewayConfig.Ports.DEFAULT,
                plan.nodes().stream()
                        .map(host -> "nats://" + HostNames.withPort(host, PortKey.CLIENT.standard()))
                        .toList(),
                plan.nodes().stream()
                        .map(host -> HostNames.withPort(host, PortKey.MONITOR.standard()))
                        .toList(),
                DATA,
                new GatewayConfig.Metadata(database.jdbcUrl(), database.user(), database.password()),
                secrets.internalUser(),
                secrets.internalPassword(),
                secrets.jwtSecret(),
                secrets.refreshJwtSecret(),
                PasswordHash.of(plan.rootPassword()),
                null,
                plan.clientTls() ? new GatewayFile.Tls(LISTENER, new TlsFiles("", "", TRUSTED)) : null,
                "",
                List.of(),
                List.of());
    }
}
