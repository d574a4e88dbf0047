package dev.stationmaster.gateway.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicPlacementTest {
    private static final String SUBJECT = "home$1.final";
    private static final Map.Entry<String, String> KEY = Map.entry("sm-key", "hall/v1.2");
    private static final Map.Entry<String, String> MARK = Map.entry("sm-topic", "true");

    @Test
    void aKeyBecomesTheTopic() {
        assertThat(TopicPlacement.of(SUBJECT, List.of(), "hall/v1.2", "messages"))
                .isEqualTo(new TopicPlacement(SUBJECT + ".hall.v1%2E2", List.of(KEY)));
    }

    @Test
    void aStoredTopicTakesTheFormOfTheTargetStation() {
        assertThat(TopicPlacement.of(SUBJECT, List.of(KEY, MARK), "", "messages"))
                .isEqualTo(new TopicPlacement(SUBJECT + ".hall.v1%2E2", List.of(KEY)));
        assertThat(TopicPlacement.of(SUBJECT, List.of(KEY), "", "ack_based"))
                .isEqualTo(new TopicPlacement(SUBJECT, List.of(KEY, MARK)));
    }

    @Test
    void aMovedMessageKeepsItsWholeTopicWhereTheTargetCanHoldIt() {
        assertThat(TopicPlacement.keyAfterMove(List.of(KEY), "mqtt", "hall")).isEqualTo("v1.2");
        assertThat(TopicPlacement.keyAfterMove(List.of(KEY), "home", "mqtt")).isEqualTo("home/hall/v1.2");
        assertThat(TopicPlacement.keyAfterMove(List.of(KEY), "home", "hall")).isEmpty();
    }

    @Test
    void aKeyWithAWildcardIsNoTopic() {
        assertThat(TopicPlacement.of(SUBJECT, List.of(), "order#1", "messages"))
                .isEqualTo(new TopicPlacement(SUBJECT, List.of()));
    }
}
