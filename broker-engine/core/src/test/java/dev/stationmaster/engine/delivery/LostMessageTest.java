package dev.stationmaster.engine.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.PartitionCommand.SkipLost;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A progress record that is applied before the skip would count the lost message as acknowledged.
class LostMessageTest {
    private final DeliveryWorld world = new DeliveryWorld().stream("S", "s");
    private final FakePartition stream = world.group.partitions.get("S");
    private final SkipLost skip = new SkipLost(stream.streamId(), "d", 2);

    @BeforeEach
    void loseTheSecondOfThreeMessages() {
        world.group.features().raiseTo(FeatureLevel.SUPPORTED);
        world.store("S", "s", 3);
        stream.lost.add(2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"explicit", "all", "none"})
    void aSkipThatIsRefusedDuringALeadershipTransferIsRetriedBeforeAnyProgress(String ackPolicy) {
        createConsumer(ackPolicy);
        world.group.refusing = true;
        pull().forEach(message -> world.ack(message, "+ACK"));
        world.group.advance(50);
        world.group.refusing = false;
        world.group.advance(1000);

        assertThat(world.group.applied).startsWith(skip).containsOnlyOnce(skip);
        assertThat(stream.consumer("d").ackFloorStreamSequence()).isEqualTo(3);
    }

    @Test
    void anAckIsConfirmedOnlyAfterTheSkip() {
        createConsumer("explicit");
        world.group.refusing = true;
        Message last = pull().getLast();
        world.group.refusing = false;

        world.send(last.reply(), "R", "+ACK");
        assertThat(world.group.applied).isEmpty();
        assertThat(world.router.take("R")).isEmpty();

        world.group.advance(1000);
        assertThat(world.group.applied).startsWith(skip);
        assertThat(world.router.take("R")).hasSize(1);
    }

    @Test
    void anAwaitedRecordFollowsTheSkipWithoutDelay() {
        createConsumer("explicit");
        Message pull = new Message("$JS.API.CONSUMER.MSG.NEXT.S.d", "I", new byte[0], "2".getBytes(UTF_8));
        world.desk.onRequest(new GroupRequest(pull, DeliveryWorld.CLIENT));
        world.ackWithoutApplying(world.messages("I").getLast(), "R", "+ACK");

        world.group.run();

        assertThat(world.group.applied).startsWith(skip);
        assertThat(world.router.take("R")).hasSize(1);
    }

    @Test
    void theNextLeaderSkipsAgainIfTheSkipWasNotApplied() {
        createConsumer("explicit");
        world.group.refusing = true;
        pull();
        world.group.abdicate();
        world.group.refusing = false;
        world.takeOver();

        pull();
        world.group.advance(1000);

        assertThat(world.group.applied).startsWith(skip).containsOnlyOnce(skip);
    }

    private void createConsumer(String ackPolicy) {
        world.call(
                "$JS.API.CONSUMER.DURABLE.CREATE.S.d",
                "{\"stream_name\":\"S\",\"config\":{\"durable_name\":\"d\",\"ack_policy\":\"" + ackPolicy + "\"}}");
        world.group.applied.clear();
    }

    private List<Message> pull() {
        world.pull("S", "d", "I", "{\"batch\":2}");
        List<Message> messages = world.messages("I");
        assertThat(messages).map(DeliveryWorld::describe).containsExactly("#1*1(2)", "#3*1(0)");
        return messages;
    }
}
