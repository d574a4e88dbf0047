package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.traffic.MessageDraft;
import dev.stationmaster.desktop.traffic.Sending;
import dev.stationmaster.engine.contract.MqttPublishRequest.Published;
import dev.stationmaster.gateway.contract.ProduceRequest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SendingTest {
    private final List<String> texts = new ArrayList<>();
    private final List<Boolean> repeated = new ArrayList<>();
    private final List<ProduceRequest> requests = new ArrayList<>();
    private int storedMax = Integer.MAX_VALUE;
    private final PreviewLink link = new PreviewLink() {
        @Override
        public ProduceRequest.Produced produce(String station, ProduceRequest request) {
            if (texts.size() == storedMax) {
                throw LinkException.refused("SM-FULL", "the disk is full");
            }
            requests.add(request);
            texts.add(request.text());
            repeated.add(request.repeated());
            return new ProduceRequest.Produced(1, texts.size(), "seen-2".equals(request.messageId()));
        }
    };

    @Test
    void eachMessageIsFilledAnew() throws InterruptedException {
        Published last = send(new Sending(MessageDraft.of("n${seq}"), true, 3, 1000));
        assertThat(texts).containsExactly("n1", "n2", "n3");
        assertThat(last.sequence()).isEqualTo(3);
        assertThat(repeated).as("the list of changes tells of one").containsExactly(null, true, true);
    }

    @Test
    void whatIsNoTemplateGoesAsItIs() throws InterruptedException {
        send(new Sending(MessageDraft.of("n${seq}"), false, 1, 1));
        assertThat(texts).containsExactly("n${seq}");
    }

    @Test
    void aFailureOnTheWaySaysHowManyAreStored() {
        storedMax = 2;
        assertThatThrownBy(() -> send(new Sending(MessageDraft.of("a"), true, 5, 1000)))
                .hasMessage("the disk is full; 2 of 5 messages were stored before the failure");
    }

    @Test
    void messagesAreKeptForTheirStationAndClusterAlone(@TempDir Path folder) {
        Path file = folder.resolve("preferences");
        Session session = new Session();
        SavedMessages orders = new SavedMessages(Preferences.read(file), session, "orders");
        orders.keep(MessageDraft.of("{\n  \"grün\": 1\n}"));
        orders.keep(MessageDraft.of("b"));
        orders.keep(MessageDraft.of("b"));
        orders.sent(MessageDraft.of("c"));
        SavedMessages again = new SavedMessages(Preferences.read(file), session, "orders");
        assertThat(again.kept()).extracting(MessageDraft::text).containsExactly("b", "{\n  \"grün\": 1\n}");
        assertThat(again.last()).contains(MessageDraft.of("c"));
        again.forget(MessageDraft.of("b"));
        assertThat(again.kept()).hasSize(1);
        SavedMessages other = new SavedMessages(Preferences.read(file), session, "payments");
        assertThat(other.kept()).isEmpty();
        assertThat(other.last()).isEmpty();
        session.connect(new PreviewLink() {
            @Override
            public String address() {
                return "production:9000";
            }
        });
        assertThat(new SavedMessages(Preferences.read(file), session, "orders").last())
                .isEmpty();
    }

    @Test
    void placeholdersAreExpandedInAttributesAndADuplicateEndsTheSending() throws InterruptedException {
        MessageDraft draft = new MessageDraft("x", Map.of("n", "${seq}"), "key-${seq}", "seen-${seq}", 0, "");
        assertThat(send(new Sending(draft, true, 5, 1000)).duplicate()).isTrue();
        assertThat(requests)
                .hasSize(2)
                .endsWith(new ProduceRequest(null, "x", Map.of("n", "2"), null, true, "key-2", "seen-2", null));
    }

    @Test
    void attributesAreSavedWithTheMessageAndPlainPayloadsOfAnEarlierReleaseAreRead(@TempDir Path folder) {
        Path file = folder.resolve("preferences");
        Preferences preferences = Preferences.read(file);
        preferences.put("messages.kept.local.orders", "[\"old\"]");
        preferences.put("messages.last.local.orders", "{\"text\":1}");
        SavedMessages saved = new SavedMessages(preferences, new Session(), "orders");
        assertThat(saved.last()).contains(MessageDraft.of("{\"text\":1}"));
        MessageDraft draft = new MessageDraft("x", Map.of("trace", "7"), "c9", "id-1", 2, "events.new");
        saved.keep(draft);
        saved.sent(draft);
        SavedMessages reopened = new SavedMessages(Preferences.read(file), new Session(), "orders");
        assertThat(reopened.kept()).containsExactly(draft, MessageDraft.of("old"));
        assertThat(reopened.last()).contains(draft);
    }

    @Test
    void anUnversionedListIsUpgradedAndANewerFormatIsLeftAlone(@TempDir Path folder) {
        String key = "messages.kept.local.orders";
        Preferences preferences = Preferences.read(folder.resolve("preferences"));
        SavedMessages saved = new SavedMessages(preferences, new Session(), "orders");
        preferences.put(key, "[{\"text\":\"x\",\"headers\":{\"a\":\"1\"},\"key\":\"k\",\"partition\":2}]");
        saved.keep(MessageDraft.of("new"));
        assertThat(saved.kept())
                .containsExactly(MessageDraft.of("new"), new MessageDraft("x", Map.of("a", "1"), "k", "", 2, ""));
        assertThat(preferences.get(key, "")).startsWith("{\"formatVersion\":1,");
        String newer = "{\"formatVersion\":2,\"messages\":[\"y\"]}";
        preferences.put(key, newer);
        saved.keep(MessageDraft.of("new"));
        assertThat(saved.kept()).isEmpty();
        assertThat(preferences.get(key, "")).isEqualTo(newer);
    }

    @Test
    void headersAreTypedOnePerLine() {
        assertThat(HeaderLines.parse("url: http://a:1\n\nempty:"))
                .isEqualTo(new HeaderLines(Map.of("url", "http://a:1", "empty", ""), ""));
        assertThat(HeaderLines.parse("a: 1\nb=2").problem()).startsWith("Header line 2 is not valid");
        assertThat(HeaderLines.parse("a: 1\na: 2").problem()).isEqualTo("Header line 2 repeats the name “a”");
    }

    @Test
    void aCommandIsShownOnlyWhereItDoesTheSame() {
        Sending plain = new Sending(new MessageDraft("x", Map.of("a", "1"), "", "id", 0, ""), false, 1, 1);
        assertThat(SendMessage.arguments("orders", plain))
                .contains(List.of("orders", "x", "--header=a=1", "--header=msg-id=id", "--key=id"));
        assertThat(SendMessage.arguments("stream:EVENTS", plain)).isEmpty();
        Sending template = new Sending(new MessageDraft("x", Map.of(), "${seq}", "", 0, ""), true, 1, 1);
        assertThat(SendMessage.arguments("orders", template)).isEmpty();
    }

    private Published send(Sending sending) throws InterruptedException {
        return sending.to(link, "orders", Clock.systemUTC(), (done, detail) -> {});
    }
}
