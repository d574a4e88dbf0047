package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.SwitchBoard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingAcksTest {
    private final SwitchBoard router = new SwitchBoard();
    private final PendingAcks acks = new PendingAcks();

    @Test
    void holdsAnAckDuringAStopUntilItsPublisherHasReconnected() {
        acks.send(router, Message.of("inbox.before", new byte[0]));
        acks.hold();
        acks.onProposed();
        assertThat(acks.flush()).as("a publish is in flight").isFalse();

        acks.send(router, Message.of("inbox.during", new byte[0]));
        acks.onOutcome();
        assertThat(acks.flush()).as("the ack has no subscriber").isFalse();

        List<String> received = new ArrayList<>();
        router.subscribe("inbox.*", "", (_, message) -> received.add(message.subject()));
        assertThat(acks.flush()).isTrue();
        assertThat(acks.flush()).isTrue();
        assertThat(received).containsExactly("inbox.during");
    }
}
