package dev.stationmaster.desktop.cluster;

import static dev.stationmaster.desktop.cluster.HostDirectories.GATEWAY_FILE;
import static dev.stationmaster.desktop.cluster.HostDirectories.NODE_FILE;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.input.HostNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Changes the configuration of all hosts among the [HostFiles]. It edits the JSON, so that the operator's own settings
/// stay.
public final class HostChanges {
    private final HostDirectories directories;
    private final HostCertificates certificates;

    public HostChanges(Path root) {
        this.directories = new HostDirectories(root);
        this.certificates = new HostCertificates(root);
        directories.requireCluster();
    }

    /// Creates the files of further nodes, with the settings of node 1 and the standard ports.
    ///
    /// @return their directories
    public List<Path> addNodes(List<String> hosts, Instant now) {
        List<NodeConfig.Member> members = first().config().members();
        int total = members.size() + hosts.size();
        if (hosts.isEmpty() || (total != 3 && total != 5)) {
            throw ClusterException.wrongUsage("the files are for " + members.size() + " nodes, and --nodes adds "
                    + hosts.size() + ", but a cluster has 1, 3 or 5");
        }
        HostsPlan.checkHosts("--nodes", hosts);
        for (NodeConfig.Member member : members) {
            if (hosts.stream().anyMatch(member.host()::equalsIgnoreCase)) {
                throw ClusterException.wrongUsage(
                        "--nodes lists " + member.host() + ", which has node " + member.node());
            }
        }
        IntStream.rangeClosed(members.size() + 1, total).forEach(node -> directories.requireUsable("node-" + node));
        List<NodeConfig.Member> added = new ArrayList<>();
        List<Path> created = new ArrayList<>();
        for (String host : hosts) {
            NodeConfig.Member member = HostFiles.member(members.size() + added.size() + 1, host);
            created.add(directories.create("node-" + member.node()));
            certificates.issueToNode(
                    member.node(),
                    Stream.concat(Stream.of(host), certificates.sharedNames().stream())
                            .toList(),
                    now);
            JsonFile.write(created.getLast().resolve(NODE_FILE), copyOfFirst(member));
            added.add(member);
        }
        editGateways(config -> added.forEach(member -> {
            config.withArray("brokers").add("nats://" + HostNames.withPort(member.host(), member.clientPort()));
            config.withArray("monitors").add(HostNames.withPort(member.host(), PortKey.MONITOR.standard()));
        }));
        editNodes(config -> added.forEach(config.withArray("members")::addPOJO));
        return created;
    }

    private ObjectNode copyOfFirst(NodeConfig.Member member) {
        ObjectNode config = read(directories.node(1).resolve(NODE_FILE));
        config.put("node", member.node()).put("serverName", HostFiles.serverName(member.node()));
        config.put("addedLater", true).remove(List.of("replacement", "peerHost"));
        config.put("host", HostFiles.ALL_ADDRESSES).putPOJO("ports", HostFiles.ports(member));
        if (config.get("tls") instanceof ObjectNode tls) {
            tls.put("host", HostFiles.ALL_ADDRESSES);
        }
        return config;
    }

    /// Takes the nodes above this number out of the files, after the cluster was scaled down. Nothing here can check
    /// that,
    /// so their directories are only renamed.
    ///
    /// @return their directories
    public List<Path> keepNodes(int count) {
        int present = first().config().members().size();
        if ((count != 1 && count != 3) || count >= present) {
            throw ClusterException.wrongUsage(
                    "--keep must be 1 or 3, and less than the " + present + " nodes of the files, but is " + count);
        }
        for (int node = count + 1; node <= present; node++) {
            if (Files.exists(directories.node(node))) {
                directories.requireUsable("removed-node-" + node);
                HostDirectories.requireRemovable(directories.root().resolve("removed-node-" + node));
            }
        }
        List<Path> removed = new ArrayList<>();
        for (int node = count + 1; node <= present; node++) {
            if (Files.exists(directories.node(node))) {
                removed.add(directories.root().resolve("removed-node-" + node));
                HostDirectories.delete(removed.getLast());
                HostDirectories.move(directories.node(node), removed.getLast());
            }
        }
        editGateways(config -> List.of("brokers", "monitors").forEach(list -> truncate(config.withArray(list), count)));
        editNodes(config -> truncate(config.withArray("members"), count));
        return removed;
    }

    /// Asks the nodes for the next recovery from a lost quorum, or withdraws the last request.
    ///
    /// @return the number of the recovery that the files then name
    public int requestRecovery(boolean cancel) {
        int number = first().recovery() + (cancel ? -1 : 1);
        if (number < 0) {
            throw ClusterException.wrongUsage("the files ask for no recovery, so there is none to cancel");
        }
        editNodes(config -> config.put("recovery", number));
        return number;
    }

    /// Replaces the password with which gateways log in to the nodes, and the keys that sign tokens.
    public void rotateSecrets() {
        Secrets secrets = Secrets.random("", "", "");
        editNodes(config -> config.withObject("access").put("internalPassword", secrets.internalPassword()));
        editGateways(config -> config.put("internalPassword", secrets.internalPassword())
                .put("jwtSecret", secrets.jwtSecret())
                .put("refreshJwtSecret", secrets.refreshJwtSecret()));
    }

    private NodeConfigFile.Service first() {
        return NodeService.read(directories.node(1).resolve(NODE_FILE));
    }

    private static void truncate(ArrayNode list, int size) {
        while (list.size() > size) {
            list.remove(size);
        }
    }

    private void editNodes(Consumer<ObjectNode> change) {
        edit(directories.nodes(), NODE_FILE, change);
    }

    private void editGateways(Consumer<ObjectNode> change) {
        edit(directories.gateways(), GATEWAY_FILE, change);
    }

    /// Reads all files first, so that a damaged one leaves the others unchanged.
    private static void edit(List<Path> hosts, String name, Consumer<ObjectNode> change) {
        List<ObjectNode> configs =
                hosts.stream().map(host -> read(host.resolve(name))).toList();
        configs.forEach(change);
        for (int index = 0; index < hosts.size(); index++) {
            JsonFile.write(hosts.get(index).resolve(name), configs.get(index));
        }
    }

    private static ObjectNode read(Path file) {
        return JsonFile.read(file, ObjectNode.class).orElseThrow();
    }
}
