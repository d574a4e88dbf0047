package dev.stationmaster.engine.delivery;

import static dev.stationmaster.engine.contract.DeliveryStats.WAITING_DEAD_LETTERS_MAX;
import static dev.stationmaster.engine.delivery.DeadLetterBackpressure.ALLOWANCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.metadata.NewDeadLetter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterBackpressureTest {
    private static final String STREAM = "s$1";
    private static final String INBOX = "in";
    private static final String BY_KEY = "\"" + DeliveryPolicy.ORDER_BY + "\":\"headers.k\"";
    private static final String QUEUE = "\"" + QueuePolicy.METADATA_KEY + "\":\"overflow=drop-head\"";

    private final DeliveryWorld world = new DeliveryWorld().stream(STREAM, "s");
    private int stored;

    @ParameterizedTest
    @ValueSource(strings = {"", BY_KEY, QUEUE})
    void aFailingGroupPausesUntilTheBacklogIsStored(String metadata) {
        createGroup(metadata);
        world.unstored = WAITING_DEAD_LETTERS_MAX;
        fail(ALLOWANCE);

        assertThat(storeAndPull(1)).isEmpty();
        world.group.advance(10_000);
        assertThat(world.messages(INBOX)).isEmpty();
        assertThat(isReportedAsWaiting()).isTrue();

        world.unstored--;
        world.group.advance(1_000);
        assertThat(world.messages(INBOX)).hasSize(1);
        assertThat(isReportedAsWaiting()).isTrue();
        world.group.advance(10_000);
        assertThat(isReportedAsWaiting()).isFalse();
    }

    @Test
    void aGroupWithFewFailuresIsNotPausedByAnotherGroupsBacklog() {
        createGroup("");
        fail(ALLOWANCE);
        world.unstored = WAITING_DEAD_LETTERS_MAX;
        fail(ALLOWANCE - 1);

        assertThat(storeAndPull(1)).hasSize(1);
        assertThat(isReportedAsWaiting()).isFalse();
    }

    @Test
    void deadLettersThatAFullOutboxPostponesCountTowardTheBacklog() {
        createGroup("");
        world.unstored = WAITING_DEAD_LETTERS_MAX - 2 * ALLOWANCE;
        world.group.outboxFull = true;
        fail(ALLOWANCE);
        fail(ALLOWANCE + 10);
        assertThat(storeAndPull(1)).isEmpty();

        world.group.outboxFull = false;
        world.group.advance(10_000);
        assertThat(world.messages(INBOX)).hasSize(1);
        assertThat(world.deadLetters).hasSize(2 * ALLOWANCE + 10).doesNotHaveDuplicates();
    }

    @Test
    void messagesThatStillWaitForTheirReasonCountTowardTheBacklog() {
        createGroup("");
        world.unstored = WAITING_DEAD_LETTERS_MAX - ALLOWANCE;
        storeAndPull(ALLOWANCE).forEach(delivery -> world.ack(delivery, "+TERM"));

        assertThat(storeAndPull(1)).isEmpty();
        assertThat(world.deadLetters).isEmpty();
        assertThat(world.backlog()).isEqualTo(WAITING_DEAD_LETTERS_MAX);

        world.group.advance(2_000);
        assertThat(world.deadLetters).hasSize(ALLOWANCE).allMatch(letter -> letter.endsWith(NewDeadLetter.NO_REASON));
        assertThat(world.backlog()).isEqualTo(world.unstored);
    }

    @Test
    void aLeaderThatStepsDownNoLongerCountsItsMessagesInTransit() {
        createGroup("");
        storeAndPull(10).forEach(delivery -> world.ack(delivery, "+TERM"));
        storeAndPull(1);
        assertThat(world.backlog()).isEqualTo(10);

        world.group.abdicate();

        assertThat(world.backlog()).isZero();
    }

    private void createGroup(String metadata) {
        world.group.features().raiseTo(Feature.QUEUE_POLICIES.level());
        world.consumer(STREAM, "g", "\"max_ack_pending\":-1,\"filter_subject\":\"s\",\"metadata\":{" + metadata + "}");
    }

    private List<Message> storeAndPull(int count) {
        for (int i = 0; i < count; i++) {
            world.group.store(STREAM, "s", HeaderBlock.of("k", "key-" + ++stored), "m");
        }
        world.pull(STREAM, "g", INBOX, "{\"batch\":" + count + "}");
        world.group.advance(100);
        return world.messages(INBOX);
    }

    private void fail(int count) {
        List<Message> deliveries = storeAndPull(count);
        assertThat(deliveries).hasSize(count);
        deliveries.forEach(delivery -> world.ack(delivery, "+TERM bad"));
        world.group.advance(500);
    }

    private boolean isReportedAsWaiting() {
        return world.call(LeaderSubjects.GROUP_STATS + "r1-1", "")
                .at("/streams/0/consumers/0/delivery/awaitsDeadLetters")
                .asBoolean(false);
    }
}
