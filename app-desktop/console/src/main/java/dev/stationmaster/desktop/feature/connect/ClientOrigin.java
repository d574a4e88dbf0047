package dev.stationmaster.desktop.feature.connect;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.ArrayList;
import java.util.List;

/// Where a client runs, and the host at which it finds a cluster that listens on all addresses.
///
/// @param host `""` if this machine has no network address
public record ClientOrigin(Kind kind, String label, String host) {
    public enum Kind {
        THIS_COMPUTER,
        OTHER_DEVICE,
        DOCKER
    }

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
        return kind != Kind.THIS_COMPUTER && Snippets.isLoopback(view.host());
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
        return Snippets.forHost(view, host.isEmpty() ? ClusterOptions.LOOPBACK : host);
    }
}
