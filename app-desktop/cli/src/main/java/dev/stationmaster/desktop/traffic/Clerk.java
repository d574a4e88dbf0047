package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.StationClient;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import java.io.IOException;

/// One client of the shop, with a connection and a thread of its own.
interface Clerk {
    long PAUSE_MILLIS = 200;

    @FunctionalInterface
    interface Call {
        void run() throws IOException, JetStreamApiException, InterruptedException;
    }

    String name();

    /// Goes on until its thread is interrupted.
    void work(StationClient client) throws InterruptedException, IOException;

    /// Tries again while a node is away or partitions have no leader; gives up when the client has.
    static void untilDone(StationClient client, Call call) throws InterruptedException {
        while (true) {
            try {
                call.run();
                return;
            } catch (IOException | JetStreamApiException | IllegalStateException away) {
                if (client.connection().getStatus() == Connection.Status.CLOSED) {
                    throw LinkException.unreachable("No broker is reachable: " + away.getMessage());
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }
}
