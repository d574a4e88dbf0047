package dev.stationmaster.desktop.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Asks a node one thing on a connection of its own, in the NATS protocol.
final class BrokerProbe {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);
    private static final int LINES_MAX = 16;
    private static final Pattern SERVER_NAME = Pattern.compile("\"server_name\":\"([^\"]*)\"");

    private final String host;
    private final int port;
    private final Optional<SSLContext> tls;
    private final int timeoutMillis;

    /// Of the only node whose response counts; `""` for any.
    private final String serverName;

    BrokerProbe(String host, int port, Optional<SSLContext> tls, Duration timeout, String serverName) {
        this.serverName = serverName;
        this.timeoutMillis = (int) timeout.toMillis();
        this.host = host;
        this.port = port;
        this.tls = tls;
    }

    /// Fails if another node holds that node's port.
    static BrokerProbe ofNode(ClusterPlan plan, int node) {
        return of(plan, node, DEFAULT_TIMEOUT, ClusterPlan.serverName(node));
    }

    /// Asks the node that holds the standard ports.
    static BrokerProbe ofCluster(ClusterPlan plan, Duration timeout) {
        return of(plan, 1, timeout, "");
    }

    private static BrokerProbe of(ClusterPlan plan, int node, Duration timeout, String serverName) {
        return new BrokerProbe(
                plan.reachableHost(),
                plan.ports().of(PortKey.CLIENT, node),
                plan.tls().map(files -> files.ofOwnClients().clientContext()),
                timeout,
                serverName);
    }

    /// `""` when the login works, else why not.
    String login(String user, String password) {
        try {
            talk(user, password, "PING\r\n");
            return "";
        } catch (IOException cause) {
            return String.valueOf(cause.getMessage());
        }
    }

    /// The answer, of one line, to an empty request.
    String request(String user, String password, String subject) throws IOException {
        return request(user, password, subject, "{}");
    }

    String request(String user, String password, String subject, String body) throws IOException {
        String inbox = "_INBOX." + UUID.randomUUID();
        int length = body.getBytes(StandardCharsets.UTF_8).length;
        return talk(
                user,
                password,
                "SUB " + inbox + " 1\r\nPUB " + subject + " " + inbox + " " + length + "\r\n" + body + "\r\n");
    }

    private String talk(String user, String password, String operations) throws IOException {
        try (Socket plain = new Socket();
                Socket socket = connect(plain)) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            OutputStream out = socket.getOutputStream();
            String connect = JsonFile.JSON.writeValueAsString(Map.of(
                    "verbose",
                    false,
                    "pedantic",
                    false,
                    "user",
                    user,
                    "pass",
                    password,
                    "name",
                    "supervisor",
                    "lang",
                    "java",
                    "version",
                    "0",
                    "protocol",
                    1));
            out.write(("CONNECT " + connect + "\r\n" + operations).getBytes(StandardCharsets.UTF_8));
            out.flush();
            return answer(in);
        }
    }

    private Socket connect(Socket plain) throws IOException {
        plain.connect(new InetSocketAddress(host, port), timeoutMillis);
        plain.setSoTimeout(timeoutMillis);
        // INFO comes in clear text, and nothing after it until the handshake or the login.
        requireNode(
                new BufferedReader(new InputStreamReader(plain.getInputStream(), StandardCharsets.UTF_8)).readLine());
        return tls.isEmpty() ? plain : tls.get().getSocketFactory().createSocket(plain, host, port, true);
    }

    private void requireNode(@Nullable String info) throws IOException {
        Matcher name = SERVER_NAME.matcher(Objects.requireNonNullElse(info, ""));
        if (!serverName.isEmpty() && name.find() && !name.group(1).equals(serverName)) {
            throw new IOException("another node, " + name.group(1) + ", holds its port " + port);
        }
    }

    private static String answer(BufferedReader in) throws IOException {
        for (int i = 0; i < LINES_MAX; i++) {
            String line = in.readLine();
            if (line == null) {
                throw new IOException("the node closed the connection");
            }
            if (line.startsWith("PONG")) {
                return "";
            }
            if (line.startsWith("MSG")) {
                return Objects.requireNonNullElse(in.readLine(), "");
            }
            if (line.startsWith("-ERR")) {
                throw new IOException(line.substring(4).strip());
            }
        }
        throw new IOException("no response found in the first " + LINES_MAX + " lines");
    }
}
