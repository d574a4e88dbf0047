package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.TestTimeouts;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One bare broker on free ports in this process, for tests with unmodified clients.
record BareBroker(Program.Running running) implements AutoCloseable {
    /// For an answer on a busy machine; the client's own is two seconds.
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    static BareBroker start(Path store) throws Exception {
        return start(store, "{}");
    }

    /// @param config the file, with ' for "
    static BareBroker start(Path store, String config) throws Exception {
        Files.createDirectories(store);
        Path file = Files.writeString(store.resolve("broker.conf"), config.replace('\'', '"'));
        return new BareBroker(BrokerMain.start(
                new String[] {
                    "--port", "0", "--monitor-port", "0", "--store", store.toString(), "--config", file.toString()
                },
                TimeoutOverrides.from(TestTimeouts.ENVIRONMENT)));
    }

    String client() {
        return String.valueOf(running.ready().get("client"));
    }

    int port() {
        return port("client");
    }

    int monitorPort() {
        return port("monitor");
    }

    int routePort() {
        return port("cluster");
    }

    int leafPort() {
        return port("leaf");
    }

    private int port(String name) {
        String address = String.valueOf(running.ready().get(name));
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /// A page of the monitoring port, whatever its status.
    JsonNode page(String path) throws IOException {
        HttpURLConnection http = request(path);
        try (InputStream body = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
            return JsonMapper.shared().readTree(body);
        }
    }

    int status(String path) throws IOException {
        HttpURLConnection http = request(path);
        int status = http.getResponseCode();
        http.disconnect();
        return status;
    }

    private HttpURLConnection request(String path) throws IOException {
        return (HttpURLConnection)
                URI.create("http://127.0.0.1:" + monitorPort() + path).toURL().openConnection();
    }

    Connection connect() throws Exception {
        return Nats.connect(options().build());
    }

    Connection connect(String user) throws Exception {
        return Nats.connect(options().userInfo(user, "pw").build());
    }

    private Options.Builder options() {
        return Options.builder().server("nats://" + client()).connectionTimeout(PATIENCE);
    }

    @Override
    public void close() throws Exception {
        running.node().close();
    }
}
