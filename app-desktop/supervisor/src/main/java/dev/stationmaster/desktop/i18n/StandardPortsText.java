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

    static String list(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
