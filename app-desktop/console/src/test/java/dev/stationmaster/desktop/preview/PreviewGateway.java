package dev.stationmaster.desktop.preview;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.metadata.Release;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// A management API on a loopback port that serves the cluster and stations of a [PreviewLink].
public final class PreviewGateway implements AutoCloseable {
    public static final String PASSWORD = "correct-horse";

    public final List<String> requests = new CopyOnWriteArrayList<>();
    /// Empty for a server that is not a gateway.
    public volatile String version = Release.current().version();
    public volatile int loginStatus = 200;

    private final PreviewLink link = new PreviewLink();
    private final HttpServer server;

    public PreviewGateway() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.next()), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    public URI api() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(path);
        switch (path) {
            case "/api/monitoring/getClusterInfo" -> send(exchange, 200, Map.of("build", version));
            case "/api/usermgmt/login" ->
                send(exchange, body.contains(PASSWORD) ? loginStatus : 401, Map.of("jwt", "token"));
            case "/api/console/cluster" -> send(exchange, 200, link.cluster());
            case "/api/console/stations" -> send(exchange, 200, link.stations());
            default -> send(exchange, 404, Map.of("code", "SM-NOT-FOUND", "message", "not found"));
        }
    }

    private static void send(HttpExchange exchange, int status, Object body) throws IOException {
        byte[] bytes = Json.mapper().writeValueAsBytes(body);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
