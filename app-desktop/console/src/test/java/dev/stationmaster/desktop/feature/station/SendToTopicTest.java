package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.traffic.MessageDraft;
import dev.stationmaster.desktop.traffic.Sending;
import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.gateway.contract.TopicPublishRequest;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class SendToTopicTest {
    @Test
    void aTopicReplacesTheStationAndTheKey(@TempDir Path folder) throws Exception {
        List<TopicPublishRequest> published = new CopyOnWriteArrayList<>();
        PreviewLink link = new PreviewLink() {
            @Override
            public MqttPublishRequest.Published publish(TopicPublishRequest request) {
                published.add(request);
                return new MqttPublishRequest.Published("payments", 1, 1, false);
            }
        };
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.desk().navigator().go(new Place.Station("orders")));
            keyboard.activate("act-message-send");
            TextField key = console.find("#send-key");
            TextField topic = console.find("#send-topic");
            CheckBox retain = console.find("#send-retain");
            Button send = console.find("#dialog-act");
            console.act(() -> {
                key.setText("unused");
                topic.setText("payments/d1/set");
                retain.fire();
            });
            assertThat(key.isDisabled()).isTrue();
            console.act(send::fire);

            assertThat(published)
                    .singleElement()
                    .extracting(TopicPublishRequest::topic, TopicPublishRequest::retain)
                    .containsExactly("payments/d1/set", true);
            assertThat(console.desk().navigator().place()).isEqualTo(Place.Messages.newest("payments"));
        }
    }

    @Test
    void itsCommandNamesTheTopic() {
        MessageDraft draft = new MessageDraft("on", Map.of(), "", "id-1", 0, "", "lamp/set", true);

        List<String> arguments =
                SendMessage.arguments("orders", new Sending(draft, false, 1, 1)).orElseThrow();

        assertThat(SendMessage.topicCommand(arguments, List.of()))
                .contains("produce on ", "--topic=lamp/set", "--retain")
                .doesNotContain(" -- ", "orders");
    }
}
