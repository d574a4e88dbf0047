package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.ordering.KeyCandidates;
import dev.stationmaster.gateway.contract.MessagesView;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MessageKeysTest {
    private static MessagesView.Message message(int partition, String payload) {
        String encoded = Base64.getEncoder().encodeToString(payload.getBytes(StandardCharsets.UTF_8));
        List<MessagesView.Header> headers = List.of(new MessagesView.Header("source", "shop"));
        return new MessagesView.Message(partition, 1, 1, "p", 1, headers, encoded, false, List.of());
    }

    @Test
    void theFieldThatDeterminesThePartitionComesFirst() {
        List<MessagesView.Message> sample = IntStream.range(0, 24)
                .mapToObj(i -> message(
                        1 + i % 3,
                        "{\"id\":%d,\"region\":%d,\"items\":[{\"n\":1}],\"customer\":{\"id\":%d}}"
                                .formatted(i, i % 2, i % 6)))
                .toList();
        assertThat(KeyCandidates.rank(sample)).containsExactly("customer.id", "region", "id", "headers.source");
    }

    @Test
    void aTruncatedOrBinaryPayloadKeepsWhatCanBeRead() {
        assertThat(KeyCandidates.rank(List.of(message(1, "{\"a\":1,\"b\":\"cut"), message(1, "plain text"))))
                .containsExactlyInAnyOrder("a", "headers.source");
    }
}
