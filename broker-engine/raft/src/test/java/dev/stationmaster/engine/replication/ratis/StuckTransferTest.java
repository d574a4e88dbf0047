package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StuckTransferTest {
    private static final long TIMEOUT = StuckTransfer.TIMEOUT.toNanos();

    private final StuckTransfer transfer = new StuckTransfer();

    @Test
    void rejectionsThatOutlastATransferEndTheLeadershipOnce() {
        assertThat(transfer.onRejected(1, 0)).isFalse();
        assertThat(transfer.onRejected(1, TIMEOUT - 1)).isFalse();
        assertThat(transfer.onRejected(1, TIMEOUT)).isTrue();
        assertThat(transfer.onRejected(1, TIMEOUT + 1)).isFalse();
    }

    @Test
    void anAcceptedWriteOrANewTermRestartsTheTimeout() {
        transfer.onRejected(1, 0);
        transfer.onAccepted();
        assertThat(transfer.onRejected(1, TIMEOUT)).isFalse();
        assertThat(transfer.onRejected(2, 2 * TIMEOUT)).isFalse();
    }
}
