package dev.stationmaster.desktop.cli;

import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.ArrayList;
import java.util.List;

/// The addresses of MQTT, AMQP and gRPC in the output of `up` and `status`.
final class ProtocolLines {
    private ProtocolLines() {}

    /// One line for each protocol that a node serves.
    ///
    /// @param labelWidth of the other lines
    static List<String> of(List<ProtocolAddresses> nodes, SupervisorStatus.Protocols settings, int labelWidth) {
        String mqttAnonymous = settings.mqttAnonymous();
        List<String> lines = new ArrayList<>();
        for (ClientProtocol protocol : ClientProtocol.values()) {
            List<String> addresses = ProtocolAddresses.collect(nodes, protocol);
            if (!addresses.isEmpty()) {
                boolean isOpen = protocol == ClientProtocol.MQTT && !mqttAnonymous.isEmpty();
                lines.add("  " + protocol.title()
                        + " ".repeat(labelWidth - protocol.title().length())
                        + String.join("  ", addresses)
                        + (isOpen ? "  (clients without credentials act as " + mqttAnonymous + ")" : ""));
            }
        }
        if (settings.localLogin()) {
            lines.add(("  %-" + labelWidth + "sprograms on this machine need no login, and act as guest")
                    .formatted("login"));
        }
        return lines;
    }
}
