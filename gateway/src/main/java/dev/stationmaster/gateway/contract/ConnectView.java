package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.TlsFiles;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/connect`: what a client needs to connect, for snippets; no password.
///
/// @param tls files for a client on the cluster's machine; null for a cluster without TLS
/// @param protocols of each node that reported them; empty while they are unknown
public record ConnectView(
        String host,
        int clientPort,
        List<String> clients,
        int websocketPort,
        int restPort,
        String restUrl,
        int apiPort,
        int exporterPort,
        String user,
        int accountId,
        @Nullable TlsFiles tls,
        List<ProtocolAddresses> protocols) {
    public ConnectView {
        clients = List.copyOf(clients);
        // A gateway of an earlier release omits it.
        protocols = List.copyOf(Objects.requireNonNullElse(protocols, List.of()));
    }

    /// Without the addresses of MQTT, AMQP and gRPC.
    public ConnectView(
            String host,
            int clientPort,
            List<String> clients,
            int websocketPort,
            int restPort,
            String restUrl,
            int apiPort,
            int exporterPort,
            String user,
            int accountId,
            @Nullable TlsFiles tls) {
        this(
                host,
                clientPort,
                clients,
                websocketPort,
                restPort,
                restUrl,
                apiPort,
                exporterPort,
                user,
                accountId,
                tls,
                List.of());
    }

    /// Takes `restPort` from `restUrl`: 0 if that does not end in a port.
    public ConnectView(
            String host,
            int clientPort,
            List<String> clients,
            int websocketPort,
            String restUrl,
            int apiPort,
            int exporterPort,
            String user,
            int accountId,
            @Nullable TlsFiles tls) {
        this(
                host,
                clientPort,
                clients,
                websocketPort,
                portOf(restUrl),
                restUrl,
                apiPort,
                exporterPort,
                user,
                accountId,
                tls);
    }

    /// Empty if the protocol is off, or [#protocols] is unknown.
    public List<String> addresses(ClientProtocol protocol) {
        return ProtocolAddresses.collect(protocols, protocol);
    }

    private static int portOf(String url) {
        String port = url.substring(url.lastIndexOf(':') + 1);
        return port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
    }
}
