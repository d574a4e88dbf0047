package dev.stationmaster.gateway.boot;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.export.MetricsSettings;
import dev.stationmaster.gateway.export.OwnMetrics;
import dev.stationmaster.gateway.http.HttpServer;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.metadata.ProcessLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Entry of the gateway's process: `GatewayMain --config FILE`.
public final class GatewayMain {

    private GatewayMain() {}

    public static void main(String[] args) {
        System.exit(GatewayProcess.run(args, Variables.all(), System.in, prepare()));
    }

    /// Runs the gateway as a service, which ignores stdin, and returns the exit code.
    public static int serve(GatewayConfig config) {
        return GatewayProcess.run(() -> config, Variables.all(), Optional.empty(), prepare());
    }

    /// Returns the stream for the ready line.
    private static PrintStream prepare() {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        // Only the ready line may stand on stdout, whatever a library prints.
        System.setOut(System.err);
        ProcessLog.tellMore();
        Thread.ofPlatform().daemon().name("load-ahead").start(GatewayMain::loadAhead);
        return out;
    }

    /// Has the libraries load on a second processor, in the order in which the start will want them.
    private static void loadAhead() {
        var _ = Json.mapper().readerFor(GatewayConfig.class);
        var _ = Json.mapper().readerFor(EventView.class);
        new OwnMetrics(MetricsSettings.DEFAULT).close();
        HttpServer.load();
        var _ = Json.bytes(Map.of("", List.of("")));
        List.of(ClusterReply.class, StationsReply.class, GroupStats.class).forEach(Json.mapper()::readerFor);
    }
}
