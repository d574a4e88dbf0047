package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.leaf.LeafSettings;
import dev.stationmaster.engine.leaf.Leafs;
import dev.stationmaster.engine.link.Links;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.net.ClientServer;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.net.WebSocketOptions;
import dev.stationmaster.engine.protocol.ServerInfo;
import dev.stationmaster.engine.session.SessionLimits;
import dev.stationmaster.metadata.OperatingSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// `/varz`: the server as a whole.
final class VarzPage implements Page {
    private static final Duration DEFAULT_TLS_TIMEOUT = Duration.ofSeconds(2);

    private final MonitorSources sources;
    private final Map<String, LongAdder> requests;
    private final ProcessFacts process = new ProcessFacts();

    /// @param requests how often each path was requested
    VarzPage(MonitorSources sources, Map<String, LongAdder> requests) {
        this.sources = sources;
        this.requests = requests;
    }

    @Override
    public Answer answer(Query query) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        putIdentity(json);
        putLimits(json, sources.clients().services().limits());
        json.put("http_host", sources.httpHost())
                .put("http_port", Math.max(0, sources.httpPort().getAsInt()));
        json.put("http_base_path", "").put("https_port", 0);
        putCluster(json.putObject("cluster"));
        json.putObject("gateway");
        ObjectNode leaf = json.putObject("leaf");
        sources.leafs().get().ifPresent(leafs -> putLeaf(leaf, leafs));
        json.putObject("mqtt");
        putWebSocket(json.putObject("websocket"));
        json.set("jetstream", sources.report().jetStream());
        putProcess(json);
        putCounters(json, sources.counters());
        return Answer.ok(json);
    }

    private void putIdentity(ObjectNode json) {
        ServerInfo info = sources.clients().tcpInfo();
        ClientServer.Settings settings = sources.clients().settings();
        json.put("server_id", info.serverId()).put("server_name", info.serverName());
        json.put("version", info.version()).put("proto", 1);
        json.put("git_commit", "stationmaster")
                .put("go", "java" + Runtime.version().feature());
        json.put("host", settings.host()).put("port", sources.clients().port());
        OptionalFields.put(json, "auth_required", info.authRequired());
        OptionalFields.put(json, "tls_required", info.tlsRequired());
        OptionalFields.put(json, "tls_verify", info.tlsVerify());
        json.put("tls_timeout", seconds(settings.tls().map(TlsSettings::timeout).orElse(DEFAULT_TLS_TIMEOUT)));
        settings.tls().ifPresent(tls -> putCertificateExpiry(json, tls));
        OptionalFields.put(json, "connect_urls", info.connectUrls());
        OptionalFields.put(json, "ws_connect_urls", info.webSocketUrls());
        OptionalFields.put(json, "system_account", sources.accounts().systemAccount());
    }

    private static void putLimits(ObjectNode json, SessionLimits limits) {
        json.put("max_connections", limits.connectionsMax());
        OptionalFields.put(json, "max_subscriptions", limits.subscriptionsMax());
        json.put("ping_interval", limits.pingInterval().toNanos());
        json.put("ping_max", limits.pingsMax());
        json.put("auth_timeout", seconds(limits.authTimeout()));
        json.put("max_control_line", limits.controlLineBytesMax());
        json.put("max_payload", limits.payloadBytesMax());
        json.put("max_pending", limits.pendingBytesMax());
        json.put("write_deadline", limits.writeDeadline().toNanos());
    }

    private void putCluster(ObjectNode json) {
        sources.report().cluster().ifPresent(cluster -> {
            json.put("name", cluster.name()).put("addr", cluster.host()).put("cluster_port", cluster.port());
            json.put("auth_timeout", Links.AUTH_TIMEOUT_SECONDS).put("pool_size", Links.CONNECTIONS_PER_PEER);
            OptionalFields.put(json, "urls", cluster.urls());
        });
    }

    private static void putLeaf(ObjectNode json, Leafs leafs) {
        leafs.settings()
                .listen()
                .ifPresent(listen -> json.put("host", listen.host())
                        .put("port", leafs.port())
                        .put("auth_timeout", Leafs.HANDSHAKE_SECONDS));
        for (LeafSettings.Remote remote : leafs.settings().remotes()) {
            ObjectNode entry =
                    json.withArrayProperty("remotes").addObject().put("local_account", remote.localAccount());
            OptionalFields.put(
                    entry,
                    "urls",
                    remote.addresses().stream()
                            .map(LeafSettings.Address::toString)
                            .toList());
            if (!remote.denyExports().isEmpty() || !remote.denyImports().isEmpty()) {
                ObjectNode deny = entry.putObject("deny");
                OptionalFields.put(deny, "exports", remote.denyExports());
                OptionalFields.put(deny, "imports", remote.denyImports());
            }
        }
    }

    private void putWebSocket(ObjectNode json) {
        ClientServer.Settings settings = sources.clients().settings();
        if (settings.webSocketPort() < 0) {
            return;
        }
        json.put("host", settings.webSocketHost()).put("port", sources.clients().webSocketPort());
        json.put("handshake_timeout", WebSocketOptions.HANDSHAKE_TIMEOUT.toNanos());
        OptionalFields.put(json, "advertise", settings.webSocketOptions().advertise());
        OptionalFields.put(json, "no_tls", settings.webSocketTls().isEmpty());
        OptionalFields.put(json, "compression", settings.webSocketOptions().compression());
        settings.webSocketTls().ifPresent(tls -> putCertificateExpiry(json, tls));
    }

    private static void putCertificateExpiry(ObjectNode json, TlsSettings tls) {
        try {
            json.put(
                    "tls_cert_not_after",
                    PemFiles.certificates(tls.certificate())[0]
                            .getNotAfter()
                            .toInstant()
                            .toString());
        } catch (IllegalArgumentException _) {
            // The file is being replaced; the listener logs it if it stays unreadable.
        }
    }

    private void putProcess(ObjectNode json) {
        Instant now = Instant.now();
        json.put("start", sources.start().toString()).put("now", now.toString());
        json.put("uptime", Spans.uptime(Duration.between(sources.start(), now)));
        json.put("config_load_time", sources.start().toString());
        json.put("mem", ResidentMemory.bytesOrHeap(OperatingSystem.current()))
                .put("gomemlimit", Runtime.getRuntime().maxMemory());
        json.put("cores", process.cores()).put("gomaxprocs", process.cores()).put("cpu", process.cpuPercent());
    }

    private void putCounters(ObjectNode json, NodeCounters counters) {
        int routes = sources.report().routes().size();
        long slowLeafs = sources.leafs().get().map(Leafs::slowConsumers).orElse(0L);
        json.put("connections", counters.connections()).put("total_connections", counters.totalConnections());
        json.put("routes", routes)
                .put("remotes", routes)
                .put("leafnodes", sources.leafReports().size());
        for (String scope : List.of("_", "_client_")) {
            json.put("in" + scope + "msgs", counters.inMessages()).put("in" + scope + "bytes", counters.inBytes());
            json.put("out" + scope + "msgs", counters.outMessages()).put("out" + scope + "bytes", counters.outBytes());
        }
        json.put("slow_consumers", counters.slowConsumers() + slowLeafs);
        // A slow route drops core messages instead of being closed.
        json.putObject("slow_consumer_stats")
                .put("clients", counters.slowConsumers())
                .put("routes", 0)
                .put("gateways", 0)
                .put("leafs", slowLeafs);
        json.put("stale_connections", counters.staleConnections());
        json.putObject("stale_connection_stats").put("clients", counters.staleConnections());
        json.put("stalled_clients", counters.stalledClients());
        json.put("subscriptions", sources.board().subscriptionCount());
        ObjectNode paths = json.putObject("http_req_stats");
        requests.forEach((path, count) -> paths.put(path, count.sum()));
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }
}
