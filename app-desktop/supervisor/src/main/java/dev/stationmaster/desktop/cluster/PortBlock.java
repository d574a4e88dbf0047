package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// A range of ports that one temporary cluster has reserved by listening on the first of them. Checking that a port is
/// free is not enough: another cluster may be starting, or may have a stopped node that needs its ports again.
final class PortBlock implements AutoCloseable {
    /// Enough for five nodes with all protocols.
    private static final int SIZE = 50;

    private final ServerSocket reservation;

    private PortBlock(ServerSocket reservation) {
        this.reservation = reservation;
    }

    /// @throws ClusterException if all blocks are reserved
    static PortBlock reserve(RandomGenerator random) {
        int blocks = (PortChoice.ephemeralStart() - PortChoice.LOWEST) / SIZE;
        int first = random.nextInt(blocks);
        String reason = "";
        for (int i = 0; i < blocks; i++) {
            int port = PortChoice.LOWEST + (first + i) % blocks * SIZE;
            try {
                return new PortBlock(new ServerSocket(port, 1, InetAddress.ofLiteral(ClusterOptions.LOOPBACK)));
            } catch (IOException taken) {
                reason = String.valueOf(taken.getMessage());
            }
        }
        throw new ClusterException(
                "SM-PORT-TAKEN",
                ClusterException.PORT_TAKEN,
                "no free ports between " + PortChoice.LOWEST + " and " + PortChoice.ephemeralStart() + ": " + reason);
    }

    /// The ports for `--ports auto` to prefer. It replaces those that another program uses.
    PortChoice.Kept ports() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (var name : ClusterPorts.names(ClusterPorts.NODES_MAX, EnumSet.allOf(ClientProtocol.class))) {
            ports.put(name.toString(), reservation.getLocalPort() + 1 + ports.size());
        }
        return new PortChoice.Kept(ports);
    }

    @Override
    public void close() {
        try {
            reservation.close();
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
