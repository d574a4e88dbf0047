package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.mqtt.MqttTestClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a release has stored must stay readable: never change the literals, only add new ones.
class MqttStoredFormatsTest {
    private static final String MESSAGE = """
            {"topic":"a/b","qos":1,"retain":true,"expiresAtMillis":7,"payload":"aGk=","properties":{"utf8":true,
            "contentType":"t","responseTopic":null,"correlationData":"AQ==","user":[{"name":"k","value":"v"}]}}""";

    private static final ApplicationMessage EXPECTED = new ApplicationMessage(
            "a/b",
            1,
            true,
            new MessageProperties(true, "t", null, new byte[] {1}, List.of(new Header("k", "v"))),
            7,
            bytes("hi"));

    @Test
    void aSession() {
        String json = """
                {"version":1,"id":"s","clientId":"Dev 1","user":"u","addedLater":1,"stations":{"4":"plant"},
                "presence":{"state":"DISCONNECTED","process":"p","connection":"c","sinceMillis":5,"expirySeconds":60},
                "will":{"message":%s,"delaySeconds":2,"expirySeconds":3},
                "subscriptions":[{"filter":{"shareName":"","pattern":"plant/+"},"qos":2,"noLocal":true,
                "retainAsPublished":false,"identifier":9,"sinceMillis":6,"starts":{"4":[10,11]}}]}""".formatted(MESSAGE);

        assertThat(SessionRecord.parse(new StoredRecord("k", 1, bytes(json))))
                .usingRecursiveComparison()
                .isEqualTo(new SessionRecord(
                        1,
                        "s",
                        "Dev 1",
                        "u",
                        new SessionRecord.Presence(SessionRecord.State.DISCONNECTED, "p", "c", 5, 60),
                        new Will(EXPECTED, 2, 3),
                        List.of(new MqttSubscription(
                                TopicFilter.parse("plant/+"), 2, true, false, 9, 6, Map.of(4L, List.of(10L, 11L)))),
                        Map.of(4L, "plant")));
    }

    @Test
    void whatASessionHasSentAndWithWhichQos() {
        String json = """
                {"version":1,"id":"s","clientId":"d","user":"u","stations":{"4":"plant"},
                "subscriptions":[{"filter":{"shareName":"","pattern":"a"},"qos":2,"noLocal":false,"identifier":0,
                "retainAsPublished":false,"sinceMillis":6,"starts":{},"earlier":{"qos":1,"ends":{"4":[5]}}}],
                "presence":{"state":"DISCONNECTED","process":"p","connection":"c","sinceMillis":5,"expirySeconds":60},
                "sent":{"through":{"4":{"1":7}},"beforeMillis":3}}""";

        SessionRecord session = SessionRecord.parse(new StoredRecord("k", 1, bytes(json)));

        assertThat(session.subscriptions().getFirst().earlier())
                .isEqualTo(new MqttSubscription.EarlierQos(1, Map.of(4L, List.of(5L))));
        assertThat(session.sent()).isEqualTo(new SessionRecord.Sent(Map.of(4L, Map.of(1, 7L)), 3));
    }

    @Test
    void aPageOfSubscriptions() {
        String json = """
                {"version":1,"subscriptions":[{"filter":{"shareName":"","pattern":"a/+"},"qos":1,"noLocal":false,
                "retainAsPublished":true,"identifier":0,"sinceMillis":6,"starts":{"4":[10]}}]}""";

        assertThat(StoredSubscriptions.PageImage.parse(new StoredRecord("k", 1, bytes(json)))
                        .subscriptions())
                .containsExactly(
                        new MqttSubscription(TopicFilter.parse("a/+"), 1, false, true, 0, 6, Map.of(4L, List.of(10L))));
    }

    @Test
    void whatAResumedSessionSendsAgain() {
        String json = """
                {"version":1,"session":"s","generations":[],"incoming":{},"outgoing":{},"resume":{"retained":{"a/#":3},
                "unacknowledged":{"5":{"stationId":0,"station":"a/#","partition":0,"sequence":2}}}}""";

        assertThat(RecordJson.read("k", bytes(json), Qos2State.Image.class).resume())
                .isEqualTo(new ResumeState(
                        Map.of(5, MessagePosition.ofRetained(TopicFilter.parse("a/#"), 2)), Map.of("a/#", 3L)));
    }

    @Test
    void aSavedMessageAndItsSession() {
        byte[] value = HexFormat.of()
                .parseHex("01" + "0000000000000004" + "00000001" + "0000000000000008" + "0000000000000009"
                        + "0000000161" + "0000000168" + "6869");
        String json = """
                {"version":1,"id":"s","clientId":"c","user":"u","stations":{},"will":null,"subscriptions":[],
                "presence":{"state":"DISCONNECTED","process":"p","connection":"c","sinceMillis":5,"expirySeconds":60},
                "saved":{"stationId":4,"through":{"1":8}}}""";

        SavedMessage saved = SavedMessage.parse(new StoredRecord("k", 1, value));

        assertThat(saved)
                .usingRecursiveComparison()
                .isEqualTo(new SavedMessage(4, new StationMessage("mqtt", 1, 8, 9, "a", bytes("h"), bytes("hi"))));
        assertThat(saved.toBytes()).isEqualTo(value);
        assertThat(saved.isCommitted(SessionRecord.parse(new StoredRecord("k", 1, bytes(json)))))
                .isTrue();
    }

    @Test
    void aSavedMessageOfADeletedStation() {
        byte[] value = HexFormat.of()
                .parseHex("02" + "0000000000000004" + "00000001" + "0000000000000008" + "0000000000000009"
                        + "0000000173" + "0000000a" + "2473686172652f672f23" + "0000000161" + "0000000168" + "6869");

        SavedMessage saved = SavedMessage.parse(new StoredRecord("k", 1, value));

        assertThat(saved)
                .usingRecursiveComparison()
                .isEqualTo(new SavedMessage(
                        4, new StationMessage("s", 1, 8, 9, "a", bytes("h"), bytes("hi")), "$share/g/#"));
        assertThat(saved.toBytes()).isEqualTo(value);
    }

    @Test
    void aLaterVersionIsRefused() {
        assertThatThrownBy(() -> SessionRecord.parse(new StoredRecord("k", 1, bytes("{\"version\":2}"))))
                .hasMessage("record k has version 2, but this node reads 1");
    }

    @Test
    void qos2State() {
        String json = """
                {"version":1,"session":"s","generations":[3],"incoming":{"9":{"generation":2,"stored":true}},"outgoing":
                {"5":{"position":{"stationId":4,"station":"plant","partition":1,"sequence":8},"released":true}}}""";

        Qos2State.Image image = RecordJson.read("k", bytes(json), Qos2State.Image.class);
        assertThat(image.generations()).containsExactly(3);
        assertThat(image.incoming()).isEqualTo(Map.of(9, new Qos2State.Incoming(2, true)));
        assertThat(image.outgoing())
                .isEqualTo(Map.of(5, new Qos2State.Outgoing(new MessagePosition(4, "plant", 1, 8), true)));
    }

    @Test
    void whatAClientHasReceivedWithQos2() {
        String json = """
                {"version":1,"session":"s","generations":[],"incoming":{},"outgoing":{},
                "received":[{"stationId":4,"station":"plant","partition":1,"sequence":8}]}""";

        assertThat(RecordJson.read("k", bytes(json), Qos2State.Image.class).received())
                .containsExactly(new MessagePosition(4, "plant", 1, 8));
    }

    @Test
    void aRetainedMessage() {
        byte[] json = bytes("""
                {"version":1,"position":{"stationId":4,"station":"a","partition":1,"sequence":8},"message":%s}""".formatted(MESSAGE.replace("aGk=", "")));
        byte[] value = ByteBuffer.allocate(json.length + 6)
                .putInt(json.length)
                .put(json)
                .put(bytes("hi"))
                .array();

        assertThat(RetainedMessages.Retained.parse(new StoredRecord("a/b", 1, value)))
                .usingRecursiveComparison()
                .isEqualTo(new RetainedMessages.Retained(1, new MessagePosition(4, "a", 1, 8), EXPECTED));
    }

    @Test
    void theHeaderOfAMessage() {
        byte[] encoded = HexFormat.of().parseHex("010d" + "0101" + "03000174" + "09000101" + "2600016b000176");

        assertThat(EXPECTED.toPublication(new TopicAddress("a", Optional.of("b")), "", false)
                        .properties())
                .isEqualTo(encoded);
        assertThat(stored(encoded)).usingRecursiveComparison().isEqualTo(EXPECTED);
        assertThat(stored(Arrays.copyOf(encoded, encoded.length - 1)).properties())
                .isEqualTo(MessageProperties.NONE);
    }

    private static ApplicationMessage stored(byte[] encoded) {
        byte[] headers = HeaderBlock.of(List.of(
                new Header("sm-mqtt", Base64.getEncoder().encodeToString(encoded)), new Header("sm-expires", "7")));
        return ApplicationMessage.of(new StationMessage("a", 1, 1, 1, "a$1.final.b", headers, bytes("hi")), true);
    }

    @Test
    void groupNames() {
        assertThat(MqttNames.session("Dev 1")).isEqualTo("mqtt-dev-1.fee0a3adf7895d182ccd671fe28046e4");
        assertThat(MqttNames.filteredGroup(TopicFilter.parse("$share/g/a/+")))
                .isEqualTo("g.5941cc06ec79be7c9f340a48016c6dd8");
    }
}
