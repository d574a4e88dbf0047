package dev.stationmaster.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Allocates ports for servers that tests start. Thread-safe.
///
/// Ports lie between 1100 and 4399, without those of MQTT. That is below the other standard ports of a cluster, the
/// range of `--ports auto` and every system's ephemeral range, so nothing else takes a port between its allocation and
/// its use, or while a server restarts. A JVM reserves a block of ports by listening on the block's first port until it
/// exits, which keeps test JVMs that run side by side apart. No port is returned twice.
public final class TestPorts {
    private static final int FIRST_PORT = 1_100;
    private static final int BLOCK_SIZE = 20;
    private static final int BLOCK_COUNT = 165;
    private static final int MQTT_FIRST_PORT = 1_883;
    private static final int MQTT_LAST_PORT = 1_923;

    /// Referenced so that the sockets stay open.
    private static final List<ServerSocket> reservations = new ArrayList<>();

    private static int nextPort;
    private static int blockEndExclusive;

    private TestPorts() {}

    /// Returns a port on which nothing listens.
    public static synchronized int next() {
        while (true) {
            if (nextPort == blockEndExclusive) {
                reserveBlock();
            }
            int port = nextPort++;
            if (isFree(port)) {
                return port;
            }
        }
    }

    /// Returns `count` different ports on which nothing listens.
    public static List<Integer> next(int count) {
        return Stream.generate(TestPorts::next).limit(count).toList();
    }

    private static void reserveBlock() {
        // Starting at a block that depends on the pid avoids the ports of a JVM that has just exited.
        long start = ProcessHandle.current().pid();
        for (int i = 0; i < BLOCK_COUNT; i++) {
            int first = FIRST_PORT + (int) ((start + i) % BLOCK_COUNT) * BLOCK_SIZE;
            boolean hasMqttPort = first + BLOCK_SIZE > MQTT_FIRST_PORT && first <= MQTT_LAST_PORT;
            Optional<ServerSocket> reservation = hasMqttPort ? Optional.empty() : tryListen(first);
            if (reservation.isPresent()) {
                reservations.add(reservation.get());
                nextPort = first + 1;
                blockEndExclusive = first + BLOCK_SIZE;
                return;
            }
        }
        throw new IllegalStateException(
                "All %d port blocks from port %d are reserved".formatted(BLOCK_COUNT, FIRST_PORT));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    private static Optional<ServerSocket> tryListen(int port) {
        try {
            return Optional.of(listen(port));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
