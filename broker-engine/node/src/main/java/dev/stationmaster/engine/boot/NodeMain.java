package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.engine.replication.DamagedRaftLogException;
import dev.stationmaster.metadata.DatabaseStartup;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.ProcessLog;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/// One node of a cluster as a process. A supervisor starts it with `--config FILE`, and it ends when its stdin ends or
/// on a signal; supervisors of earlier releases rely on both.
public final class NodeMain {
    public static void main(String[] arguments) {
        ProcessLog.tellMore();
        Thread.ofPlatform().daemon().name("preloader").start(NodeMain::preload);
        Program program = Program.json(System.out);
        System.exit(program.run(() -> start(arguments), true));
    }

    /// Initializes, on a second core, what the start and the first login would otherwise wait for.
    private static void preload() {
        // Ratis registers each group there.
        var _ = ManagementFactory.getPlatformMBeanServer();
        PasswordHash.warmUp();
    }

    /// Runs the node as a service, which ignores stdin, and ends the process when it has stopped.
    public static void serve(NodeConfig config) {
        Program.json(System.out).serve(() -> start(config, MetadataStores::open));
    }

    private static Program.Running start(String[] arguments) throws Exception {
        if (arguments.length != 2 || !arguments[0].equals("--config")) {
            throw new StartFailure("SM-USAGE", "Usage: --config FILE", 2, null);
        }
        Path file = Path.of(arguments[1]);
        DatabaseStartup startup = new DatabaseStartup(file.resolveSibling("."));
        return start(NodeConfigFile.read(file), database -> MetadataStores.openAfter(startup, database));
    }

    private static Program.Running start(NodeConfig file, Function<MetadataConfig, MetadataStores> metadata)
            throws Exception {
        NodeConfig config =
                file.withTimeouts(TimeoutOverrides.from(Variables.all()).applyTo(file.timeouts()));
        NodeDirectory directory = new NodeDirectory(config);
        directory.prepareStart();
        Node node = Node.ofCluster(config, metadata);
        try {
            node.start();
        } catch (DamagedRaftLogException damaged) {
            throw new StartFailure("SM-RAFT-LOG-DAMAGED", damaged.getMessage() + "; " + directory.remedy(), damaged);
        }
        LameDuckSignal.install(node);
        Map<String, Object> ready = new LinkedHashMap<>();
        ready.put("node", config.node());
        ready.put("client", config.clientHost() + ":" + node.clientPort());
        ready.put("websocket", config.clientHost() + ":" + node.webSocketPort());
        node.protocols().ports().forEach((protocol, port) -> ready.put(protocol, config.clientHost() + ":" + port));
        ready.put("monitor", config.host() + ":" + node.monitorPort());
        ready.put("cluster", config.peerHost() + ":" + config.ports().cluster());
        ready.put("link", config.peerHost() + ":" + config.ports().link());
        ready.put("readsCommands", true);
        ready.put("handsOverPorts", true);
        return new Program.Running(node, ready);
    }

    private NodeMain() {}
}
