package dev.stationmaster.engine.stationapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetter.Delivery;
import dev.stationmaster.metadata.DeadLetterStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Streams that NATS clients made, of which some have dead letters.
class StreamDeadLettersTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final StationWorld world = new StationWorld();

    @AfterEach
    void close() {
        world.close();
    }

    private void stream(String name, String more) {
        String config = "{\"name\":\"" + name + "\",\"subjects\":[\"" + name + ".>\"]" + more + "}";
        assertThat(world.json("$JS.API.STREAM.CREATE." + name, config)
                        .path("error")
                        .toString())
                .isEmpty();
        world.json(
                "$JS.API.CONSUMER.DURABLE.CREATE." + name + ".Bill",
                "{\"stream_name\":\"" + name + "\",\"config\":{\"durable_name\":\"Bill\",\"ack_policy\":\"explicit\","
                        + "\"ack_wait\":1000000000,\"max_deliver\":2}}");
    }

    /// Of three messages one is settled, one given up, and one runs out of deliveries.
    private void fail(String stream) {
        for (int i = 1; i <= 3; i++) {
            world.group.store(stream, stream + ".a", new byte[0], "m" + i);
        }
        String inbox = "inbox." + stream;
        byte[] all = "{\"batch\":9}".getBytes();
        world.router.publish(
                new Message("$JS.API.CONSUMER.MSG.NEXT." + stream + ".Bill", inbox, new byte[0], all), StationWorld.JS);
        List<Message> got =
                world.router.take(inbox).stream().map(sent -> sent.message()).toList();
        world.tell(got.get(0).reply(), "+ACK");
        world.tell(got.get(1).reply(), "+TERM");
        world.advance(3000);
    }

    private List<DeadLetter> letters() {
        return world.stores.deadLetters().list(DeadLetterStore.Filter.ofAll(10, 100));
    }

    @Test
    void aStreamThatWantsItHasDeadLetters() {
        stream("Plain", "");
        fail("Plain");
        stream("EVENTS", ",\"metadata\":{\"stationmaster.dead-letters\":\"keep\"}");
        fail("EVENTS");
        await().atMost(PATIENCE).until(() -> letters().size() == 2);
        assertThat(letters())
                .allSatisfy(letter -> {
                    assertThat(letter.station()).isEqualTo("stream:EVENTS");
                    assertThat(letter.partition()).isEqualTo(1);
                    assertThat(letter.groups()).containsExactly("Bill");
                })
                .extracting(letter -> new String(letter.payload()) + " " + letter.deliveries() + " " + letter.reason()
                        + " " + letter.trail().stream().map(Delivery::outcome).toList())
                .containsExactlyInAnyOrder(
                        "m2 1 terminated by the client without a reason [GIVEN_UP]", "m3 2  [EXPIRED, EXPIRED]");
    }

    @Test
    void nobodyIsThereToGetThemAgainAndTheyGoWithTheirStream() {
        stream("EVENTS", ",\"metadata\":{\"stationmaster.dead-letters\":\"keep\"}");
        fail("EVENTS");
        await().atMost(PATIENCE).until(() -> letters().size() == 2);
        world.router.deaf.addAll(List.of("$memphis_dls_stream:EVENTS.Bill", "$memphis_dls_stream:EVENTS_Bill"));
        long id = letters().getFirst().id();
        assertThat(world.json("$SM.API.DLS.RESEND", "{\"ids\":[" + id + "],\"since\":1}")
                        .get("noMember")
                        .toString())
                .isEqualTo("[" + id + "]");
        world.deleteStream("EVENTS");
        await().atMost(PATIENCE).until(() -> letters().isEmpty());
    }

    @Test
    void anotherValueOfTheKeyIsRefused() {
        assertThat(world.json(
                                "$JS.API.STREAM.CREATE.E",
                                "{\"name\":\"E\",\"subjects\":[\"e\"],\"metadata\":{\"stationmaster.dead-letters\":\"yes\"}}")
                        .path("error")
                        .path("description")
                        .asString())
                .isEqualTo("stream metadata 'stationmaster.dead-letters' can only be 'keep', not 'yes'");
    }
}
