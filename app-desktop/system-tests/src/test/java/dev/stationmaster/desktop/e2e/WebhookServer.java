package dev.stationmaster.desktop.e2e;

import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/// A target for notifications that accepts every request.
final class WebhookServer implements AutoCloseable {
    private final HttpServer server;

    WebhookServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.next()), 0);
        server.createContext("/", exchange -> {
            // As the Slack Web API does.
            byte[] ok = "{\"ok\":true}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, ok.length);
            exchange.getResponseBody().write(ok);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
