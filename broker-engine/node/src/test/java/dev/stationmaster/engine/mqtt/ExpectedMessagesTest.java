package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.mqtt.ExpectedMessages.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The comparison with Mosquitto must notice each kind of difference.
class ExpectedMessagesTest {
    private static final Message FIRST = new Message("a", "1", 1, false);
    private static final Message SECOND = new Message("a", "2", 2, false);
    private static final Message OTHER_TOPIC = new Message("b", "3", 0, false);

    private final ExpectedMessages expected = new ExpectedMessages(message -> message.qos() == 1);

    ExpectedMessagesTest() {
        List.of(FIRST, SECOND, OTHER_TOPIC).forEach(expected::require);
    }

    @Test
    void orderCountsWithinATopicOnly() {
        expected.accept(OTHER_TOPIC);

        assertRefused(SECOND);
        assertThat(expected.missing()).containsExactly(FIRST, SECOND);
    }

    @Test
    void payloadQosAndRetainFlagMustBeEqual() {
        assertRefused(new Message("a", "0", 1, false));
        assertRefused(new Message("a", "1", 0, false));
        assertRefused(new Message("a", "1", 1, true));
    }

    @Test
    void onlyAllowedDuplicatesPass() {
        List.of(FIRST, SECOND, FIRST).forEach(expected::accept);

        assertRefused(SECOND);
        assertThat(expected.duplicates()).isOne();
    }

    @Test
    void aWaivedMessageMayArriveOnce() {
        expected.waive(message -> message.qos() == 0);
        assertThat(expected.missing()).containsExactly(FIRST, SECOND);

        expected.accept(OTHER_TOPIC);
        assertRefused(OTHER_TOPIC);
    }

    private void assertRefused(Message message) {
        assertThatThrownBy(() -> expected.accept(message)).hasMessageStartingWith("received " + message);
    }
}
