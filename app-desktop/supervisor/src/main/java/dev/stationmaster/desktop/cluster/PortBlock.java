package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// A range of ports that a cluster with `--ports auto` has reserved by listening on the first of them. Checking that a
/// port is free is not enough: another cluster may be starting, or may have a stopped node that needs its ports again.
final class PortBlock implements AutoCloseable {
    static final int LOWEST = 10_000;

    /// Bare brokers choose their Raft ports from here on.
    private static final int END_MAX = 30_000;

    /// Enough for five nodes with all protocols.
    private static final int SIZE = 50;

    private final ServerSocket reservation;

    private PortBlock(ServerSocket reservation) {
        this.reservation = reservation;
    }

    /// @throws ClusterException if all blocks are reserved
    static PortBlock reserve(PortCheck check, DataDirectory data, PortBases bases) {
        String reason = "all blocks are in use";
        for (int port : candidates(data, bases)) {
            try {
                if (check.isFree(port)) {
                    return new PortBlock(new ServerSocket(port, 1, InetAddress.ofLiteral(ClusterOptions.LOOPBACK)));
                }
            } catch (IOException taken) {
                reason = String.valueOf(taken.getMessage());
            }
        }
        throw new ClusterException(
                "SM-PORT-TAKEN",
                ClusterException.PORT_TAKEN,
                "no free ports between " + LOWEST + " and " + (endExclusive() - 1) + ": " + reason);
    }

    /// The first port of each block, except those that the cluster itself will listen on. The block with most of its
    /// saved ports comes first. The order of the others depends only on the path, so a survey predicts a start.
    static List<Integer> candidates(DataDirectory data, PortBases bases) {
        Collection<Integer> saved = PortChoice.saved(data).values();
        Set<Integer> own = new HashSet<>(saved);
        for (var base : bases.given().entrySet()) {
            ClusterPorts.names(ClusterPorts.NODES_MAX, base.getKey())
                    .forEach(name -> own.add(base.getValue() + name.offset()));
        }
        int blocks = (endExclusive() - LOWEST) / SIZE;
        int first = new SplittableRandom(data.root().toAbsolutePath().toString().hashCode()).nextInt(blocks);
        return IntStream.range(0, blocks)
                .mapToObj(i -> LOWEST + (first + i) % blocks * SIZE)
                .filter(port -> !own.contains(port))
                .sorted(Comparator.comparingLong(port -> -countInBlock(port, saved)))
                .toList();
    }

    private static long countInBlock(int first, Collection<Integer> ports) {
        return ports.stream().filter(port -> firstOf(port) == first).count();
    }

    /// The port that reserves the block of `port`.
    static int firstOf(int port) {
        return port - port % SIZE;
    }

    /// Blocks end below the ports of outgoing connections, unless that would leave too few.
    static int endExclusive() {
        int ephemeral = ephemeralStart();
        return ephemeral > LOWEST + 1_000 ? Math.min(ephemeral, END_MAX) : END_MAX;
    }

    /// 0 where it is not known.
    static int ephemeralStart() {
        try {
            // A numeric sysctl supports only one read, and that of Files.readString has a length of one byte.
            String range = String.join("", Files.readAllLines(Path.of("/proc/sys/net/ipv4/ip_local_port_range")));
            return Integer.parseInt(range.strip().split("\\s+", -1)[0]);
        } catch (IOException | NumberFormatException unknown) {
            return 0;
        }
    }

    int firstUsable() {
        return reservation.getLocalPort() + 1;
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
