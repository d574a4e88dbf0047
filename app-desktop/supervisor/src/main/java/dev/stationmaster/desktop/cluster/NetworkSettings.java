package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.Map;
import java.util.Set;

/// How clients reach a local cluster. [NetworkChange] reads and applies it. Immutable.
///
/// @param host the address to listen on
/// @param ports node 1's port of each kind
/// @param protocols those that are served beside NATS
/// @param tls `off`, `on` or `mutual`
/// @param mqttAnonymous the user of MQTT clients without credentials, `""` for none
/// @param localLogin whether programs on this machine may connect without credentials of their own
public record NetworkSettings(
        String host,
        Map<PortKey, Integer> ports,
        Set<ClientProtocol> protocols,
        String tls,
        String mqttAnonymous,
        boolean localLogin) {
    public static final String ALL_ADDRESSES = "0.0.0.0";
    public static final String TLS_OFF = "off";

    public NetworkSettings {
        ports = Map.copyOf(ports);
        protocols = Set.copyOf(protocols);
    }

    public NetworkSettings(
            String host, Map<PortKey, Integer> ports, Set<ClientProtocol> protocols, String tls, String mqttAnonymous) {
        this(host, ports, protocols, tls, mqttAnonymous, false);
    }

    /// Whether only this machine can connect.
    public boolean isLocal() {
        return ClusterOptions.isLoopback(host);
    }

    public int port(PortKey key) {
        return ports.getOrDefault(key, key.standard());
    }
}
