package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.ControlChannel;
import dev.stationmaster.gateway.Refusal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The supervisor's [ControlChannel]: one JSON request a line, one JSON reply a line. Thread-safe.
final class ControlSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSocket.class);
    static final String NAME = "supervisor.sock";
    private static final int REQUEST_CHARS_MAX = 16 << 10;
    private static final int CONNECTIONS_MAX = 32;

    private final ControlChannel server;
    private final Function<JsonNode, Object> handler;
    private final Semaphore connections = new Semaphore(CONNECTIONS_MAX);

    private ControlSocket(ControlChannel server, Function<JsonNode, Object> handler) {

        this.server = server;
        this.handler = handler;
    }

    /// @param handler answers a request, may block; what it throws becomes an error reply
    static ControlSocket open(DataDirectory data, Function<JsonNode, Object> handler) {
        try {
            return at(SocketPlace.in(data.run(), NAME), handler);
        } catch (IOException cause) {
            throw new ClusterException(
                    "SM-DATA",
                    ClusterException.FAILED,
                    "failed to open the supervisor's control socket: " + cause.getMessage(),
                    cause);
        }
    }

    static ControlSocket at(Path path, Function<JsonNode, Object> handler) throws IOException {
        ControlSocket socket = new ControlSocket(ControlChannel.listen(path), handler);
        Thread.ofPlatform().daemon().name("control").start(socket::accept);
        return socket;
    }

    Path path() {
        return server.path();
    }

    @Override
    public void close() {
        try {
            server.close();
            SocketPlace.release(path());
        } catch (IOException cause) {
            LOG.warn("Failed to delete the control socket {}: {}", path(), cause.getMessage());
        }
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                if (connections.tryAcquire()) {
                    // I/O on a virtual thread starts poller threads, for which the JVM waits 300 ms at its exit.
                    Thread.ofPlatform().daemon().name("control-client").start(() -> serve(client));
                } else {
                    client.close();
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client;
                BufferedReader lines = new BufferedReader(
                        new InputStreamReader(Channels.newInputStream(client), StandardCharsets.UTF_8))) {
            server.admit(client);
            for (String line = readLine(lines); !line.isEmpty(); line = readLine(lines)) {
                String reply = JsonFile.JSON.writeValueAsString(answer(line)) + "\n";
                ByteBuffer bytes = ByteBuffer.wrap(reply.getBytes(StandardCharsets.UTF_8));
                while (bytes.hasRemaining()) {
                    client.write(bytes);
                }
            }
        } catch (IOException gone) {
            LOG.debug("Control connection closed: {}", gone.getMessage());
        } finally {
            connections.release();
        }
    }

    private Object answer(String line) {
        try {
            return handler.apply(JsonFile.JSON.readTree(line));
        } catch (ClusterException cause) {
            return Map.of("ok", false, "code", cause.code(), "message", cause.text());
        } catch (Refusal cause) {
            return Map.of("ok", false, "code", cause.code(), "message", cause.text());
        } catch (JacksonException cause) {
            return Map.of("ok", false, "code", "SM-USAGE", "message", "the request is not valid JSON");
        }
    }

    /// `""` at the end or for a line that is too long.
    private static String readLine(Reader in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int read = in.read(); read >= 0 && read != '\n'; read = in.read()) {
            if (line.length() == REQUEST_CHARS_MAX) {
                return "";
            }
            line.append((char) read);
        }
        return line.toString();
    }
}
