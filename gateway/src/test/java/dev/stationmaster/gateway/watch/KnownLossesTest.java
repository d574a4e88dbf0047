package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DataLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownLossesTest {
    private static final DataLoss RECREATED =
            new DataLoss(DataLoss.RECREATED_STREAMS, 3, "r1-3", 1_000, 1, List.of("orders$3"));

    @TempDir
    private Path directory;

    @Test
    void aLossOutlivesItsNodeAndTheGateway() {
        KnownLosses losses = new KnownLosses(directory);
        losses.take(List.of(RECREATED));
        losses.take(List.of(RECREATED));
        losses.take(List.of());

        assertThat(new KnownLosses(directory).all()).containsExactly(RECREATED);
    }

    @Test
    void messagesThatEveryReplicaReportsAreOneLossUntilMoreAreLost() {
        KnownLosses losses = new KnownLosses(directory);
        losses.take(List.of(lost(1, 1_000, 2)));
        losses.take(List.of(lost(1, 1_000, 2), lost(2, 4_000, 2)));
        assertThat(losses.all()).containsExactly(lost(1, 1_000, 2));

        losses.take(List.of(lost(1, 9_000, 3), lost(2, 4_000, 2)));
        assertThat(losses.all()).containsExactly(lost(1, 9_000, 3));

        // A node with a new disk counts from zero.
        losses.take(List.of(lost(1, 9_000, 3), lost(2, 90_000_000, 1)));
        losses.take(List.of(lost(1, 9_000, 3), lost(2, 90_000_000, 1)));
        assertThat(losses.all()).containsExactly(lost(2, 90_000_000, 1));
    }

    @Test
    void version1IsRead() throws IOException {
        Files.writeString(directory.resolve("losses.json"), """
                {"formatVersion":1,"losses":[
                {"kind":"recreated-streams","node":3,"group":"r1-3","atMillis":1000,"count":1,"streams":["orders$3"]}]}
                """);

        assertThat(new KnownLosses(directory).all()).containsExactly(RECREATED);
    }

    private static DataLoss lost(int node, long atMillis, long count) {
        return new DataLoss(DataLoss.LOST_MESSAGES, node, "r3-1", atMillis, count, List.of("orders$1"));
    }
}
