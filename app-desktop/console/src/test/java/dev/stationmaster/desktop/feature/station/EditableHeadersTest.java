package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.HeaderEdit;
import dev.stationmaster.engine.contract.ResentHeaders;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EditableHeadersTest {
    @Test
    void theUserEditsTypedHeadersAndNeverSeesTheInternalOnes() {
        Map<String, String> stored = new LinkedHashMap<>(Map.of("sm-key", "a/b"));
        ResentHeaders.edit(
                        List.of(Map.entry("sm-amqp", "AQAAAAA=")),
                        List.of(
                                new HeaderEdit("tenant", "\"eu\""),
                                new HeaderEdit("retries", "3"),
                                new HeaderEdit("urgent", "true"),
                                new HeaderEdit("rate", "1.5")))
                .forEach(header -> stored.put(header.getKey(), header.getValue()));
        EditableHeaders editable = new EditableHeaders(stored);
        assertThat(editable.shown()).isEqualTo(Map.of("tenant", "eu", "retries", "3", "urgent", "true", "rate", "1.5"));

        Map<String, String> request = editable.toSend(Map.of("retries", "0", "rate", "1.5", "new", "yes"));

        Map<String, String> sent = new LinkedHashMap<>();
        ResentHeaders.reconcile(new ArrayList<>(request.entrySet()))
                .forEach(header -> sent.put(header.getKey(), header.getValue()));
        assertThat(sent).containsOnlyKeys("sm-amqp", "sm-key", "new");
        assertThat(AmqpProperties.decode(sent.get("sm-amqp")).orElseThrow().headers())
                .isEqualTo(Map.of("retries", 0L, "rate", 1.5, "new", "yes"));
    }
}
