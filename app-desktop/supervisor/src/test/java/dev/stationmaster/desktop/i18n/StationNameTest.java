package dev.stationmaster.desktop.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.QueueName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StationNameTest {
    private static final String QUEUE = "billing.failed-78efd3e04ee2b3ea";
    private static final String HASH = "9618247d7af17a26140d44d7927c9b1d";

    @AfterEach
    void forget() {
        StationName.setQueues(List.of());
        GroupLabel.setSessions(Map.of());
        GroupLabel.setProducers(Map.of());
    }

    @Test
    void onlyWholeKnownNamesAreReplacedInAText() {
        StationName.setQueues(List.of(new QueueName(QUEUE, "/", "Billing.$1")));
        GroupLabel.setSessions(Map.of("mqtt-phone-app." + HASH, "Phone App"));

        assertThat(StationName.inText("mqtt-phone-app." + HASH + " on " + QUEUE + "/1, " + QUEUE + "."))
                .isEqualTo("Phone App (MQTT) on Billing.$1/1, Billing.$1.");
        String others = "old." + QUEUE + " " + QUEUE + "-copy";
        assertThat(StationName.inText(others)).isEqualTo(others);
    }

    @Test
    void anMqttProducerIsShownWithoutItsHash() {
        GroupLabel.setSessions(Map.of("mqtt-phone-app." + HASH, "Phone App"));

        assertThat(GroupLabel.ofProducer("mqtt-phone-app." + HASH)).isEqualTo("Phone App (MQTT)");
        assertThat(GroupLabel.ofProducer("mqtt-door-bell." + HASH)).isEqualTo("mqtt-door-bell");
        assertThat(StationName.inText("from mqtt-door-bell." + HASH)).isEqualTo("from mqtt-door-bell");

        GroupLabel.setProducers(Map.of("mqtt-door-bell." + HASH, "Door Bell"));
        assertThat(GroupLabel.ofProducer("mqtt-door-bell." + HASH)).isEqualTo("Door Bell (MQTT)");
    }

    @Test
    void aSharedSubscriptionIsShownByItsShareName() {
        assertThat(GroupLabel.of("billing." + HASH)).isEqualTo("billing (MQTT share 9618)");
        assertThat(StationName.inText("Paused group billing." + HASH + " of station reply." + HASH))
                .isEqualTo("Paused group billing (MQTT share 9618) of station reply." + HASH);
    }
}
