package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Web pages at a broker by itself: it serves them as nats-server does.
@IntegrationTest
class BareWebSocketTest {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int FORBIDDEN = 403;

    @TempDir
    Path store;

    @Test
    void everyPageMayConnectUnlessTheFileSaysWhose() throws Exception {
        int port = TestPorts.next();
        try (BareBroker broker = BareBroker.start(store, "{'websocket': {'port': " + port + "}}")) {
            assertThat(connect(port, "https://anybody.example")).isEqualTo(SWITCHING_PROTOCOLS);
        }
        String restricted = "{'websocket': {'port': " + port + ", 'allowed_origins': 'https://shop.example'}}";
        try (BareBroker broker = BareBroker.start(store, restricted)) {
            assertThat(connect(port, "https://shop.example")).isEqualTo(SWITCHING_PROTOCOLS);
            assertThat(connect(port, "https://anybody.example")).isEqualTo(FORBIDDEN);
        }
    }

    /// @return the status of the answer
    private static int connect(int port, String origin) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            http.newWebSocketBuilder()
                    .header("Origin", origin)
                    .buildAsync(URI.create("ws://127.0.0.1:" + port), new WebSocket.Listener() {})
                    .get(60, TimeUnit.SECONDS)
                    .abort();
            return SWITCHING_PROTOCOLS;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException refused) {
                return refused.getResponse().statusCode();
            }
            throw e;
        }
    }
}
