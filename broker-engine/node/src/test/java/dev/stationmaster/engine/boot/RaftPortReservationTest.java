package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.testing.TestPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class RaftPortReservationTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void aChosenPortIsNotChosenAgainAndIsFreeAfterItsRelease() throws Exception {
        int port = TestPorts.next();
        try (RaftPortReservation first = RaftPortReservation.on(HOST, port, port)) {
            assertThat(first.port()).isEqualTo(port);
            assertThatThrownBy(() -> RaftPortReservation.on(HOST, port, port))
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("No free Raft port between " + port);
        }

        try (ServerSocket raft = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(raft.isBound()).isTrue();
        }
    }
}
