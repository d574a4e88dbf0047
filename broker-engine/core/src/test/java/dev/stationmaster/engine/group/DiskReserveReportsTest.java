package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskReserveReportsTest {
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);

    private final List<Integer> called = new ArrayList<>();
    private final PeerRpc peers = PeerClocks.rpc(node -> {
        called.add(node);
        return Optional.empty();
    });
    private final DiskRoom room = new DiskRoom();
    private final DiskReserveReports reports = new DiskReserveReports(
            1,
            () -> MEMBERS.stream()
                    .map(node -> new NodeConfig.Member(node, "", "", 0, 0, 0))
                    .toList(),
            peers,
            room);

    @Test
    void aLeaderWithSpaceStopsWhenAQuorumHasUsedItsReserveUntilTheReportsExpire() {
        long now = System.nanoTime();
        peers.onCall(2, "disk-reserve-used", new byte[0]).join();
        reports.turn(true, now);
        assertThat(room.hasReserve(MEMBERS, 1)).isTrue();

        peers.onCall(3, "disk-reserve-used", new byte[0]).join();
        reports.turn(true, now);
        assertThat(room.hasReserve(MEMBERS, 1)).isFalse();

        reports.turn(true, System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        assertThat(room.hasReserve(MEMBERS, 1)).isTrue();
        assertThat(called).isEmpty();
    }

    @Test
    void aNodeWithoutReserveTellsTheOthersOnceASecond() {
        long now = System.nanoTime();
        reports.turn(false, now);
        reports.turn(false, now + 1);

        assertThat(called).containsExactly(2, 3);
        assertThat(room.hasReserve(MEMBERS, 1)).isFalse();
    }
}
