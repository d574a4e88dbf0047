package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.contract.NodeCertificates;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.PasswordHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The files of a cluster on several machines: one directory for each node and gateway, to be copied to its host, one
/// for clients, and the CA, which stays.
public final class HostFiles {
    /// Allows for a network and for volumes with slow fsyncs.
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private static final String ALL_ADDRESSES = "0.0.0.0";
    private static final String CERTIFICATE = "host.pem";
    private static final String TRUSTED = "ca.pem";
    private static final String DATA = "data";
    private static final TlsFiles LISTENER = new TlsFiles(CERTIFICATE, CERTIFICATE, "");
    private static final int DISK_ID_BYTES = 6;

    private final Path root;

    public HostFiles(Path root) {
        this.root = root;
    }

    /// Creates a new cluster's files.
    ///
    /// @return the directories of the nodes, then those of the gateways
    public List<Path> create(HostsPlan plan, Instant now) {
        if (!list().isEmpty()) {
            throw ClusterException.failed(
                    "SM-DATA", root + " is not empty; use a new directory, so that no cluster's CA is overwritten");
        }
        Authority authority = new Authority(root.resolve("ca"), "stationmaster-" + ClusterIdentity.randomHex(4));
        authority.provideWithoutServer(now);
        Secrets secrets = Secrets.random(plan.rootPassword(), plan.postgresUrl(), "");
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, plan.nodes().size())
                .mapToObj(node -> member(node, plan.nodes().get(node - 1)))
                .toList();
        List<Path> created = new ArrayList<>();
        for (NodeConfig.Member member : members) {
            Path directory = createDirectory("node-" + member.node());
            NodeConfig config = nodeConfig(plan, authority.cluster(), secrets, members, member);
            JsonFile.writeText(directory.resolve("node.json"), NodeConfigFile.toJson(config));
            List<String> uris = List.of(NodeCertificates.uri(member.node()));
            writeCertificate(
                    directory, authority, authority.issueHost(name(directory), plan.namesOf(member.host()), uris, now));
            created.add(directory);
        }
        GatewayFile gateway = gatewayFile(plan, secrets);
        for (int number = 1; number <= plan.gateways().size(); number++) {
            Path directory = createDirectory("gateway-" + number);
            JsonFile.write(directory.resolve("gateway.json"), gateway);
            List<String> names = plan.namesOf(plan.gateways().get(number - 1));
            writeCertificate(directory, authority, authority.issueHost(name(directory), names, List.of(), now));
            created.add(directory);
        }
        Path clients = createDirectory("clients");
        copy(authority.certificate(Authority.CA), clients);
        copy(authority.certificate(Authority.CLIENT), clients);
        copy(authority.key(Authority.CLIENT), clients);
        return created;
    }

    /// Gives each node and gateway a new key and a certificate for the same names.
    ///
    /// @return the files that changed
    public List<Path> renew(Instant now) {
        Authority authority = Authority.existing(root.resolve("ca"), now);
        List<Path> renewed = new ArrayList<>();
        for (Path directory : list()) {
            if (name(directory).matches("(node|gateway)-\\d+")) {
                Path file = directory.resolve(CERTIFICATE);
                writeCertificate(directory, authority, authority.renewHost(name(directory), file, now));
                renewed.add(file);
            }
        }
        return renewed;
    }

    /// Gives the node a new disk ID, with which it rejoins the cluster empty.
    ///
    /// @return the file that changed
    public Path replace(int node) {
        Path file = root.resolve("node-" + node).resolve("node.json");
        if (!Files.exists(file)) {
            throw ClusterException.failed("SM-CONFIG", "node " + node + " not found: " + file + " does not exist");
        }
        if (NodeService.read(file).config().members().size() == 1) {
            throw ClusterException.failed(
                    "SM-NO-QUORUM", "node " + node + " cannot be replaced: it is the only node; restore a backup");
        }
        ObjectNode config = JsonFile.read(file, ObjectNode.class).orElseThrow();
        ((ObjectNode) config.path("members").path(node - 1)).put("diskId", ClusterIdentity.randomHex(DISK_ID_BYTES));
        JsonFile.write(file, config.put("replacement", true));
        return file;
    }

    private static NodeConfig.Member member(int node, String host) {
        return new NodeConfig.Member(
                node,
                ClusterIdentity.randomHex(DISK_ID_BYTES),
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
                "memphis-" + (own.node() - 1),
                cluster,
                secrets.clusterSecret(),
                Path.of(DATA),
                ALL_ADDRESSES,
                new NodeConfig.Ports(
                        own.clientPort(),
                        PortKey.WEBSOCKET.standard(),
                        PortKey.MONITOR.standard(),
                        own.clusterPort(),
                        own.linkPort()),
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
                plan.clientTls() ? new GatewayFile.Tls(LISTENER, new TlsFiles("", "", TRUSTED)) : null,
                "",
                List.of(),
                List.of());
    }

    private static void writeCertificate(Path directory, Authority authority, String certificateAndKey) {
        JsonFile.writeText(directory.resolve(CERTIFICATE), certificateAndKey);
        copy(authority.certificate(Authority.CA), directory);
    }

    private static void copy(Path file, Path directory) {
        try {
            JsonFile.writeTextIfChanged(directory.resolve(name(file)), Files.readString(file));
        } catch (IOException cause) {
            throw failed("read " + file, cause);
        }
    }

    private Path createDirectory(String name) {
        try {
            return Files.createDirectories(root.resolve(name));
        } catch (IOException cause) {
            throw failed("create " + root.resolve(name), cause);
        }
    }

    private List<Path> list() {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(root)) {
            return entries.sorted().toList();
        } catch (IOException cause) {
            throw failed("list " + root, cause);
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static ClusterException failed(String action, IOException cause) {
        return ClusterException.failed("SM-DATA", "failed to " + action + ": " + DataDirectory.reason(cause));
    }
}
