package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.contract.MemberEvidence;
import dev.stationmaster.engine.contract.MemberEvidence.Episode;
import dev.stationmaster.engine.contract.MemberEvidence.Holder;
import dev.stationmaster.engine.contract.MemberEvidence.Loop;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class MemberFaultsTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final DeliveryWorld world = new DeliveryWorld().stream("S", "s");

    @BeforeEach
    void createGroup() {
        world.consumer("S", "g", "\"ack_wait\":10000000000");
        world.group.advance(1);
    }

    @Test
    void aLateAckCountsForItsSenderEvenIfAnotherHasSettledTheMessage() {
        world.store("S", "s", 1);
        Message first = pull(1, "slow", 1).getFirst();
        world.group.advance(11_000);
        reply(2, "quick", pull(2, "quick", 1).getFirst(), "+ACK");
        world.group.advance(4_000);
        reply(1, "slow", first, "+ACK");
        reply(1, "slow", first, "+ACK");

        assertThat(member(1).lateAcks())
                .extracting(Episode::count, Episode::longestMillis)
                .containsExactly(1L, 15_000L);
        assertThat(member(2).lateAcks()).isNull();
        assertThat(world.call("$SM.API.CONSUMER.DETAILS.S", "{\"consumer\":\"g\"}")
                        .path("readers"))
                .allMatch(reader -> reader.path("lastAckMillis").isNumber())
                .extracting(reader ->
                        reader.path("counts").path("repeatedDeliveries").asInt())
                .containsExactly(1, 0);
    }

    @Test
    void aRejectionAfterARetryIsCountedApart() {
        world.store("S", "s", 2);
        reply(1, "worker", pull(1, "worker", 1).getFirst(), "+TERM");
        reply(1, "worker", pull(1, "worker", 1).getFirst(), "-NAK");
        reply(1, "worker", pull(1, "worker", 1).getFirst(), "+TERM");

        assertThat(member(1).rejections())
                .extracting(Episode::count, Episode::retried)
                .containsExactly(2L, 1L);
    }

    @Test
    void anAckAfterTheAckWaitIsNotLateIfTheMessageWasNotDeliveredAgain() {
        world.store("S", "s", 1);
        Message first = pull(1, "slow", 1).getFirst();
        world.group.advance(11_000);
        reply(1, "slow", first, "+ACK");

        assertThat(evidence()).isEmpty();
    }

    @Test
    void theTimeForAMessageDoesNotGrowWithinALargeBatch() {
        world.store("S", "s", 90);
        for (Message delivery : pull(1, "worker", 90).subList(0, 80)) {
            world.group.advance(100);
            reply(1, "worker", delivery, "+ACK");
        }

        assertThat(member(1).workMillis()).isEqualTo(100);
    }

    @Test
    void anAckOfASettledMessageIsTheLastAck() {
        world.store("S", "s", 2);
        Message first = pull(1, "worker", 1).getFirst();
        reply(1, "worker", first, "+ACK");
        world.group.advance(3_000);

        reply(1, "worker", first, "+ACK");

        assertThat(stats().at("/readerAcks/0/lastAckAgoMs").asLong(-1)).isZero();
    }

    @Test
    void aWorkerThatKeepsRestartingIsOneMember() {
        world.store("S", "s", 1);
        for (int connection = 1; connection <= 3; connection++) {
            pull(connection, "worker", 1);
            world.group.advance(10_500);
        }
        pull(4, "other", 1);

        assertThat(stats().path("readers").asInt()).isEqualTo(2);
        assertThat(evidence().getFirst().loops().getFirst().holders())
                .extracting(holder -> holder.client().id())
                .containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"-NAK, 3, 0", "-NAK left, 0, 3"})
    void aLoopIsReportedUntilItsMessageIsSettled(String payload, int returns, int departures) {
        world.store("S", "s", 1);
        for (int i = 0; i < 3; i++) {
            reply(1, "worker", pull(1, "worker", 1).getFirst(), payload);
        }
        assertThat(evidence().getFirst().loops().getFirst().holders())
                .singleElement()
                .extracting(Holder::returns, Holder::departures)
                .containsExactly(returns, departures);

        reply(1, "worker", pull(1, "worker", 1).getFirst(), "+ACK");

        assertThat(evidence()).isEmpty();
    }

    @Test
    void theFirstOfManyFailingMessagesIsFollowed() {
        world.store("S", "s", 300);
        for (int round = 0; round < 4; round++) {
            pull(1, "worker", 300).forEach(delivery -> reply(1, "worker", delivery, "-NAK"));
        }

        assertThat(evidence().getFirst().loops())
                .extracting(Loop::sequence, loop -> loop.holders().getFirst().returns())
                .containsExactly(tuple(1L, 4), tuple(2L, 4), tuple(3L, 4));
    }

    @Test
    void aPostponedMessageIsNoLoopAndNoLag() {
        world.store("S", "s", 1);
        for (int i = 0; i < 3; i++) {
            world.group.advance(5_100);
            reply(1, "worker", pull(1, "worker", 1).getFirst(), "-NAK 5s");
        }

        assertThat(evidence()).allMatch(consumer -> consumer.loops().isEmpty());
        assertThat(stats().path("excused").toString()).isEqualTo("{\"inProgress\":0,\"oldestWaitingTs\":0}");
    }

    @Test
    void aMessageIsExcusedAsLongAsItsHolderReportsProgress() {
        world.store("S", "s", 2);
        Message first = pull(1, "worker", 1).getFirst();
        assertThat(stats().has("excused")).isFalse();

        for (int i = 0; i < 10; i++) {
            world.group.advance(8_000);
            reply(1, "worker", first, "+WPI");
        }
        assertThat(stats().path("readers").asInt()).isEqualTo(1);
        assertThat(stats().path("excused").path("inProgress").asInt()).isEqualTo(1);
        assertThat(stats().path("excused").path("oldestWaitingTs").asLong())
                .as("the second message")
                .isPositive();

        world.group.advance(11_000);
        assertThat(stats().has("excused")).isFalse();
    }

    private List<Message> pull(long connection, String name, int batch) {
        send(connection, name, "$JS.API.CONSUMER.MSG.NEXT.S.g", "inbox", String.valueOf(batch));
        return world.messages("inbox");
    }

    private void reply(long connection, String name, Message delivery, String payload) {
        send(connection, name, delivery.reply(), "", payload);
    }

    private void send(long connection, String name, String subject, String reply, String body) {
        world.desk.onRequest(new GroupRequest(
                new Message(subject, reply, new byte[0], body.getBytes(StandardCharsets.UTF_8)),
                new ClientIdentity(connection, 1, "root", name, "go", true, false)));
        world.group.run();
    }

    private List<MemberEvidence.ConsumerEvidence> evidence() {
        return JSON.treeToValue(world.call(LeaderSubjects.MEMBERS, ""), MemberEvidence.class)
                .consumers();
    }

    private MemberEvidence.MemberState member(long connection) {
        return evidence().getFirst().members().stream()
                .filter(member -> member.client().id() == connection)
                .findFirst()
                .orElseThrow();
    }

    private JsonNode stats() {
        return world.call(LeaderSubjects.GROUP_STATS + "r1-1", "").at("/streams/0/consumers/0");
    }
}
