package dev.stationmaster.desktop.feature.connect;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Where a client runs, and the host at which it finds a cluster that listens on all addresses.
///
/// @param host `""` if this machine has no network address
public record ClientOrigin(Kind kind, String label, String host) {
    public enum Kind {
        THIS_COMPUTER,
        OTHER_DEVICE,
        DOCKER
    }

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");
    private static final Set<String> LOOPBACKS = Set.of(ClusterOptions.LOOPBACK, "localhost", "::1", "[::1]");

    /// A client beside the console, which reaches the cluster at this host.
    static ClientOrigin thisComputer(String host) {
        return new ClientOrigin(Kind.THIS_COMPUTER, t("connect.from.here"), host);
    }

    /// The origins of the clients of a cluster on this machine.
    public static List<ClientOrigin> ofLocalCluster(List<MachineAddress> addresses) {
        List<ClientOrigin> origins = new ArrayList<>(List.of(thisComputer(ClusterOptions.LOOPBACK)));
        for (MachineAddress address : addresses) {
            origins.add(new ClientOrigin(
                    Kind.OTHER_DEVICE,
                    t("connect.from.device.at", address.host(), address.interfaceName()),
                    address.host()));
        }
        if (addresses.isEmpty()) {
            origins.add(new ClientOrigin(Kind.OTHER_DEVICE, t("connect.from.device"), ""));
        }
        origins.add(new ClientOrigin(Kind.DOCKER, t("connect.from.docker"), MachineAddress.FROM_DOCKER));
        return origins;
    }

    /// Whether the cluster's listen address keeps such a client out.
    boolean isRefusedBy(ConnectView view) {
        return kind != Kind.THIS_COMPUTER && LOOPBACKS.contains(view.host());
    }

    /// What such a client needs beside the snippet, or `""`.
    String hint(ConnectView view, OperatingSystem system) {
        if (kind == Kind.THIS_COMPUTER) {
            return "";
        }
        if (isRefusedBy(view)) {
            return t("connect.from.refused");
        }
        if (host.isEmpty()) {
            return t("connect.from.offline");
        }
        String firewall = system == OperatingSystem.WINDOWS
                ? t("connect.from.device.hint.windows")
                : t("connect.from.device.hint");
        return (kind == Kind.DOCKER ? t("connect.from.docker.hint") : firewall)
                + (view.tls() == null ? "" : " " + t("connect.from.tls"));
    }

    /// The addresses for such a client. A cluster that listens on one address has the same ones for all clients.
    public ConnectView apply(ConnectView view) {
        if (!WILDCARDS.contains(view.host())) {
            return view;
        }
        String name = host.isEmpty() ? ClusterOptions.LOOPBACK : host;
        String scheme = view.restUrl().startsWith("https:") ? "https://" : "http://";
        return new ConnectView(
                name,
                view.clientPort(),
                view.clients().stream()
                        .map(address -> replaceHost(address, name))
                        .toList(),
                view.websocketPort(),
                view.restPort(),
                scheme + name + ":" + view.restPort(),
                view.apiPort(),
                view.exporterPort(),
                view.user(),
                view.accountId(),
                view.tls(),
                view.protocols().stream()
                        .map(node -> ProtocolAddresses.from(protocol -> replaceHost(node.of(protocol), name)))
                        .toList());
    }

    /// A node on another machine keeps its own host.
    private static String replaceHost(String address, String name) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, Math.max(0, colon));
        return WILDCARDS.contains(host) || LOOPBACKS.contains(host) ? name + address.substring(colon) : address;
    }
}
