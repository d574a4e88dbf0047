package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import dev.stationmaster.engine.boot.NodeMain;

/// The JVM that writes `node.aot`: a cluster node, which `NodeRehearsal` loads, and an idle bare broker. Bare brokers
/// use the same cache, so it needs the classes of their start too.
public final class NodeTrainingMain {
    private NodeTrainingMain() {}

    /// @param arguments the node's configuration file, and a directory for the bare broker
    public static void main(String[] arguments) {
        String[] broker = {"broker", "--port", "0", "--store", arguments[1]};
        Thread.ofPlatform().daemon().start(() -> CommandLineMain.run(broker, System.err, System.err));
        NodeMain.main(new String[] {"--config", arguments[0]});
    }
}
