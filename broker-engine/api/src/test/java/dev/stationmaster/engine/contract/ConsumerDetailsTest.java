package dev.stationmaster.engine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ConsumerDetailsTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @Test
    void aReplyKeepsItsSkippedMessages() {
        var reply = new ConsumerDetails.Reply(ConsumerResult.DONE, List.of(), List.of(), 2, List.of(4L, 9L), 11);
        assertThat(JSON.readValue(JSON.writeValueAsBytes(reply), ConsumerDetails.Reply.class))
                .isEqualTo(reply);
    }

    @Test
    void theReplyOfAnOlderNodeIsRead() {
        String json = "{\"result\":\"DONE\",\"readers\":[],\"inHand\":[]}";
        assertThat(JSON.readValue(json, ConsumerDetails.Reply.class))
                .isEqualTo(ConsumerDetails.Reply.without(ConsumerResult.DONE));
    }
}
