package dev.stationmaster.engine.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.engine.contract.ConsumerPause;
import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.contract.ConsumerReset.To;
import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.engine.delivery.DeliveryWorld;
import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.message.Message;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ConsumerAdminTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final DeliveryWorld world = new DeliveryWorld().stream("S", "s.>");

    @BeforeEach
    void aConsumerWithTenMessages() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 10);
    }

    private <T> T ask(String subjects, Object request, Class<T> reply) {
        return JSON.treeToValue(world.call(subjects + "S", JSON.writeValueAsString(request)), reply);
    }

    private ConsumerReset.Reply reset(To to, long at, boolean dryRun) {
        return ask(ConsumerReset.SUBJECTS, new ConsumerReset("d", to, at, null, dryRun), ConsumerReset.Reply.class);
    }

    private List<Message> pull(int batch) {
        world.pull("S", "d", "I", "{\"batch\":" + batch + ",\"no_wait\":true}");
        return world.messages("I");
    }

    @Test
    void aPreviewSaysWhatTheResetDoes() {
        pull(6).subList(0, 4).forEach(message -> world.ack(message, "+ACK"));

        ConsumerReset.Reply preview = reset(To.SEQUENCE, 3, true);
        assertThat(preview.again()).isEqualTo(4);
        assertThat(preview.skipped()).isZero();
        assertThat(preview.before()).isEqualTo(7);
        assertThat(preview.next()).isEqualTo(3);
        // Nothing has moved: 7 comes next.
        assertThat(world.got("I")).isEmpty();
        assertThat(pull(1))
                .singleElement()
                .satisfies(message -> assertThat(message.reply()).contains(".7."));

        assertThat(reset(To.SEQUENCE, 3, false).result()).isEqualTo(ConsumerResult.DONE);
        world.pull("S", "d", "J", "{\"batch\":3}");
        assertThat(world.got("J")).isEqualTo("#3*1(7), #4*1(6), #5*1(5)");
    }

    @Test
    void aResetIsTakenBack() {
        pull(6).subList(0, 4).forEach(message -> world.ack(message, "+ACK"));
        ConsumerReset.Reply skipped = reset(To.END, 0, false);
        assertThat(skipped.skipped()).isEqualTo(6);
        assertThat(skipped.again()).isZero();
        world.pull("S", "d", "J", "{\"no_wait\":true}");
        assertThat(world.got("J")).isEqualTo("404 No Messages");

        ask(
                ConsumerReset.SUBJECTS,
                new ConsumerReset("d", To.PLACE, 0, skipped.place(), false),
                ConsumerReset.Reply.class);
        world.pull("S", "d", "J", "{\"batch\":2}");
        assertThat(world.got("J")).isEqualTo("#7*1(3), #8*1(2)");
        assertThat(world.info("S", "d").path("num_ack_pending").asInt()).isEqualTo(4);
    }

    @Test
    void backCountsWantedMessages() {
        world.consumer("S", "odd", "\"filter_subject\":\"s.odd\"");
        for (int i = 0; i < 5; i++) {
            world.store("S", "s.odd", 1);
            world.store("S", "s.even", 1);
        }
        world.pull("S", "odd", "I", "{\"batch\":5}");
        world.messages("I").forEach(message -> world.ack(message, "+ACK"));
        ConsumerReset.Reply back = ask(
                ConsumerReset.SUBJECTS, new ConsumerReset("odd", To.BACK, 2, null, false), ConsumerReset.Reply.class);
        assertThat(back.again()).isEqualTo(2);
        world.pull("S", "odd", "I", "{\"batch\":5,\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("#17*1(1), #19*1(0), 408 Request Timeout");
    }

    @Test
    void whoWaitsForMessagesAsksAgainAfterAReset() {
        pull(10).forEach(message -> world.ack(message, "+ACK"));
        world.pull("S", "d", "W", "{\"batch\":1,\"expires\":30000000000}");
        reset(To.START, 0, false);
        assertThat(world.got("W")).isEqualTo("409 Leadership Change");
    }

    @Test
    void aPausedConsumerGetsNothingUntilItsTimeIsOver() {
        long until = FakeGroup.START / 1_000_000 + 61_000;
        ask(ConsumerPause.SUBJECTS, new ConsumerPause("d", until), ConsumerPause.Reply.class);
        world.pull("S", "d", "W", "{\"batch\":2,\"expires\":300000000000}");
        world.group.advance(59_000);
        assertThat(world.got("W")).isEmpty();
        assertThat(world.info("S", "d").path("paused").asBoolean()).isTrue();
        world.group.advance(2_000);
        assertThat(world.got("W")).isEqualTo("#1*1(9), #2*1(8)");
        assertThat(world.info("S", "d").has("paused")).isFalse();
    }

    @Test
    void anUpdateOfAClientLeavesThePause() {
        ask(
                ConsumerPause.SUBJECTS,
                new ConsumerPause("d", FakeGroup.START / 1_000_000 + 61_000),
                ConsumerPause.Reply.class);
        world.consumer("S", "d", "\"ack_wait\":7000000000");
        assertThat(pull(1)).isEmpty();
        ask(ConsumerPause.SUBJECTS, new ConsumerPause("d", 0), ConsumerPause.Reply.class);
        assertThat(pull(1)).hasSize(1);
    }

    @Test
    void whoReadsAndWhatIsOutIsTold() {
        List<Message> messages = pull(3);
        world.group.advance(900);
        world.ack(messages.getFirst(), "+ACK");
        ConsumerDetails.Reply details =
                ask(ConsumerDetails.SUBJECTS, new ConsumerDetails("d"), ConsumerDetails.Reply.class);
        assertThat(details.readers()).singleElement().satisfies(reader -> {
            assertThat(reader.client()).isEqualTo(DeliveryWorld.CLIENT.clientId());
            assertThat(reader.inHand()).isEqualTo(2);
            assertThat(reader.acked()).isEqualTo(1);
            assertThat(reader.ackMillis()).isEqualTo(900);
        });
        assertThat(details.inHand())
                .extracting(ConsumerDetails.InHand::sequence, ConsumerDetails.InHand::deliveries)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(2L, 1), org.assertj.core.groups.Tuple.tuple(3L, 1));
    }

    @Test
    void deliveriesAreRecordedWithoutARequest() {
        pull(1).forEach(message -> world.ack(message, "+ACK"));
        world.group.advance(240_000);
        assertThat(events(0).events())
                .map(event -> event.kind() + " " + event.sequence())
                .containsExactly("DELIVERED 1", "ACKED 1");
    }

    @Test
    void recordingResumesWhenASuspensionExpires() {
        suspend(1_000);
        pull(1);
        world.group.advance(1_000);
        pull(1);
        assertThat(events(0).events())
                .extracting(DeliveryEvents.Event::sequence)
                .containsExactly(2L);
    }

    @Test
    void aRequestOfAnOlderGatewayIsServed() {
        pull(1);
        assertThat(world.call(DeliveryEvents.SUBJECTS + "S", "{\"after\":0,\"limit\":9,\"keepMillis\":9}")
                        .path("events"))
                .hasSize(1);
    }

    @Test
    void aNewLimitOfUnacknowledgedMessagesIsRecorded() {
        world.consumer("S", "d", "");
        assertThat(events(0).events()).isEmpty();
        world.consumer("S", "d", "\"max_ack_pending\":1");
        assertThat(events(0).events())
                .map(event -> event.kind() + " " + event.deliveries())
                .containsExactly("MOVED " + DeliveryEvents.RECONFIGURED);
    }

    private void suspend(long millis) {
        ask(DeliveryEvents.SUBJECTS, new DeliveryEvents(0, 1, 1, millis), DeliveryEvents.Page.class);
        world.group.advance(2);
    }

    @Test
    void aSuspendedStreamIsRecordedOnlyOnRequest() {
        suspend(120_000);
        pull(1).forEach(message -> world.ack(message, "+ACK"));
        DeliveryEvents.Page page = events(0);
        assertThat(page.events()).isEmpty();
        List<Message> messages = pull(2);
        world.ack(messages.get(1), "+ACK");
        world.ack(messages.get(0), "-NAK");
        pull(1);
        page = events(0);
        assertThat(page.events())
                .extracting(DeliveryEvents.Event::kind)
                .containsExactly(Kind.DELIVERED, Kind.DELIVERED, Kind.ACKED, Kind.NAKED, Kind.DELIVERED);
        assertThat(page.events()).extracting(DeliveryEvents.Event::sequence).containsExactly(2L, 3L, 3L, 2L, 2L);
        assertThat(page.events().getLast().deliveries()).isEqualTo(2);
        assertThat(page.consumers()).containsExactly("d");
        assertThat(events(page.last()).events()).isEmpty();

        world.group.advance(11_000);
        pull(1);
        DeliveryEvents.Page anew = events(page.last());
        assertThat(anew.record()).isNotEqualTo(page.record());
    }

    @Test
    void whatAnEarlierLeaderDeliveredLeavesNoSilentGapInTheRecord() {
        pull(10).forEach(message -> world.ack(message, "+ACK"));
        world.group.advance(1_000);
        world.store("S", "s.a", 3);
        List<Message> messages = pull(2);
        world.group.abdicate();
        world.takeOver();
        world.ack(messages.get(1), "+ACK");
        long before = events(0).last();
        pull(2);
        assertThat(events(before).events())
                .map(event -> event.kind() + " " + event.sequence())
                .containsExactly("DELIVERED 11", "MOVED 0", "DELIVERED 13");
    }

    private DeliveryEvents.Page events(long after) {
        return ask(DeliveryEvents.SUBJECTS, new DeliveryEvents(after, 100, 10_000), DeliveryEvents.Page.class);
    }

    @Test
    void whatCannotBeDoneIsSaid() {
        assertThat(ask(ConsumerPause.SUBJECTS, new ConsumerPause("x", 0), ConsumerPause.Reply.class)
                        .result())
                .isEqualTo(ConsumerResult.UNKNOWN_CONSUMER);
        assertThat(ask(ConsumerReset.SUBJECTS, "nonsense", ConsumerReset.Reply.class)
                        .result())
                .isEqualTo(ConsumerResult.INVALID);
        assertThat(reset(To.PLACE, 0, false).result()).isEqualTo(ConsumerResult.INVALID);
        assertThat(ask(ConsumerDetails.SUBJECTS, "{}", ConsumerDetails.Reply.class)
                        .result())
                .isEqualTo(ConsumerResult.UNKNOWN_CONSUMER);
    }

    @ParameterizedTest
    @CsvSource({"9223372036855, 11", "32503680000000, 11", "9223372036854775807, 11", "-9223372036855, 1", "-1, 1"})
    void aResetToADistantTimeGoesToTheNearestEnd(long atMillis, long next) {
        assertThat(reset(To.TIME, atMillis, false).next()).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(longs = {9_100_000_000_000L, 32_503_680_000_000L, Long.MAX_VALUE})
    void aPauseUntilADistantTimeHolds(long untilMillis) {
        ask(ConsumerPause.SUBJECTS, new ConsumerPause("d", untilMillis), ConsumerPause.Reply.class);
        world.group.advance(1_000);
        assertThat(pull(1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3000-01-01T00:00:00Z, 0", "1500-01-01T00:00:00Z, 10"})
    void aDistantStartTimeGoesToTheNearestEnd(String time, int pending) {
        world.consumer("S", "t", "\"deliver_policy\":\"by_start_time\",\"opt_start_time\":\"" + time + "\"");
        assertThat(world.info("S", "t").path("num_pending").asInt(-1)).isEqualTo(pending);
    }

    @Test
    void theLongestNakDelaySurvivesALeaderChange() {
        world.ack(pull(1).getFirst(), "-NAK {\"delay\":" + Long.MAX_VALUE + "}");
        world.group.advance(1_000);
        world.takeOver();
        world.group.advance(60_000);
        world.pull("S", "d", "J", "{\"batch\":1}");
        assertThat(world.got("J")).startsWith("#2*1");
    }

    @Test
    void redeliveriesStayCountedAfterTheAck() {
        world.ack(pull(1).getFirst(), "-NAK");
        world.ack(pull(1).getFirst(), "-NAK");
        world.ack(pull(1).getFirst(), "+ACK");

        JsonNode consumer = GroupStats.of(world.desk).at("/streams/0/consumers/0");
        assertThat(consumer.path("redeliveries").asInt()).isEqualTo(2);
        assertThat(consumer.path("redelivered").asInt()).isZero();
    }
}
