package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.MessagesView;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// A cluster whose stations have one message each, 10 MB of JSON. Only its head comes with the list.
final class LargeMessage extends PreviewLink {
    private static final int BYTES = 10_000_000;
    private static final int HEAD_BYTES = 4 * 1024;

    /// One for all rounds, which share a heap.
    static final LargeMessage CLUSTER = new LargeMessage();

    private final byte[] json = json();
    private final MessagesView.Message head = message(Arrays.copyOf(json, HEAD_BYTES));
    private final MessagesView.Message whole = message(json);

    private static byte[] json() {
        StringBuilder text = new StringBuilder("{\"orders\":[");
        for (int i = 0; text.length() < BYTES; i++) {
            text.append(i == 0 ? "" : ",").append(LargeCluster.order(i));
        }
        return text.append("]}").toString().getBytes(StandardCharsets.UTF_8);
    }

    private MessagesView.Message message(byte[] payload) {
        return new MessagesView.Message(
                1,
                1,
                NOW,
                "checkout",
                json.length,
                List.of(),
                Base64.getEncoder().encodeToString(payload),
                payload.length < json.length,
                List.of());
    }

    @Override
    public MessagesView messages(String station, MessageQuery query) {
        return new MessagesView(List.of(head), null, null, Map.of(1, 1L));
    }

    @Override
    public MessagesView.Message message(String station, int partition, long sequence) {
        return whole;
    }
}
