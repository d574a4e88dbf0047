package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import dev.stationmaster.engine.boot.NodeMain;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The JVM that writes `node.aot`: a cluster node, which `NodeRehearsal` loads, and an idle bare broker. Bare brokers
/// use the same cache, so it needs the classes of their start too.
public final class NodeTrainingMain {
    private NodeTrainingMain() {}

    /// @param arguments those of a node: `--config FILE`
    public static void main(String[] arguments) {
        String[] broker = {"broker", "--port", "0", "--store", arguments[1] + ".bare"};
        // The supervisor expects the node's ready line first.
        CompletableFuture<Void> ready = new CompletableFuture<>();
        System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8) {
            @Override
            public void println(@Nullable String line) {
                super.println(line);
                ready.complete(null);
            }
        });
        Thread.ofPlatform().daemon().start(() -> {
            ready.join();
            CommandLineMain.run(broker, System.err, System.err);
        });
        NodeMain.main(arguments);
    }
}
