package dev.stationmaster.engine.tls;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Configurations of nodes with mutual TLS.
public final class TlsNodes {
    private TlsNodes() {}

    public static NodeConfig.Network network(TlsFiles files) {
        return new NodeConfig.Network("", "", Optional.of(files));
    }

    /// @param raftPorts of node 1, 2, …
    public static NodeConfig config(int node, Path directory, List<Integer> raftPorts, TlsFiles files) {
        List<NodeConfig.Member> members = raftPorts.stream()
                .map(port -> new NodeConfig.Member(raftPorts.indexOf(port) + 1, "disk", "127.0.0.1", 1, port, 1))
                .toList();
        return new NodeConfig(
                        node,
                        "node-" + node,
                        "test",
                        "secret",
                        directory,
                        "127.0.0.1",
                        new NodeConfig.Ports(-1, -1, -1, raftPorts.get(node - 1), -1),
                        members,
                        NodeConfig.Sync.ALWAYS,
                        Duration.ofSeconds(1),
                        1 << 20,
                        new NodeConfig.Access(false, "", "", "", List.of()),
                        Optional.empty())
                .withNetwork(network(files));
    }
}
