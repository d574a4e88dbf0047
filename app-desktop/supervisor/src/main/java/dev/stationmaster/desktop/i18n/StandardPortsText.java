package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.StandardPorts;
import java.util.List;
import java.util.stream.Collectors;

/// Says which node accepts on the standard ports.
public final class StandardPortsText {

    private StandardPortsText() {}

    public static String of(StandardPorts ports) {
        if (ports.node() == 0) {
            return t("ports.standard.none", list(ports.closed()));
        }
        return t(ports.node() == 1 ? "ports.standard.held" : "ports.standard.taken", ports.node(), list(ports.open()))
                + (ports.closed().isEmpty() ? "" : " " + t("ports.standard.closed", list(ports.closed())));
    }

    /// Adds that the ports are of no use while their holder does not respond.
    ///
    /// @param states of the nodes, in the order of their numbers
    public static String of(StandardPorts ports, List<String> states) {
        return of(ports) + (isSilent(ports, states) ? " " + t("ports.standard.silent") : "");
    }

    /// Names the ports only if something is unusual.
    public static String brief(StandardPorts ports, List<String> states) {
        boolean isUsual = ports.node() == 1 && ports.closed().isEmpty() && !isSilent(ports, states);
        return isUsual ? t("ports.standard.usual") : of(ports, states);
    }

    private static boolean isSilent(StandardPorts ports, List<String> states) {
        return ports.node() > 0
                && ports.node() <= states.size()
                && states.get(ports.node() - 1).equals("unknown");
    }

    static String list(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
