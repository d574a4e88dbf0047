package dev.stationmaster.engine.boot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;

/// Holds a free port from its choice until the Raft server needs it. Members keep their ports permanently,
/// so two brokers on one machine must not choose the same while they wait for each other.
final class RaftPortReservation implements AutoCloseable {
    /// Above the ports of `up --ports auto`, where a free port may belong to a stopped node.
    private static final int FIRST_PORT = 30_000;

    /// Below the ephemeral ports, so that the port is free at the next start too.
    private static final int LAST_PORT = 32_767;

    /// Bound but not listening, so that a peer that connects early is refused.
    private final Socket socket;

    private RaftPortReservation(Socket socket) {
        this.socket = socket;
    }

    static RaftPortReservation on(String host) {
        return on(host, FIRST_PORT, LAST_PORT);
    }

    /// @throws StartFailure if no port is free
    static RaftPortReservation on(String host, int firstPort, int lastPort) {
        int count = lastPort - firstPort + 1;
        int start = ThreadLocalRandom.current().nextInt(count);
        for (int i = 0; i < count; i++) {
            RaftPortReservation reservation = new RaftPortReservation(new Socket());
            try {
                reservation.socket.bind(new InetSocketAddress(host, firstPort + (start + i) % count));
                return reservation;
            } catch (IOException _) {
                reservation.close();
            }
        }
        throw new StartFailure(
                "SM-PORT-TAKEN",
                "No free Raft port between " + firstPort + " and " + lastPort + "; set 'cluster.raft_port'",
                3,
                null);
    }

    int port() {
        return socket.getLocalPort();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The Raft server reports a port that is still in use.
        }
    }
}
