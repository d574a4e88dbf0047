package dev.stationmaster.desktop.preview;

import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.MessagesView;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The way of order 4711 through the stations of [PreviewMap].
public final class PreviewFollow {
    private static final long START = PreviewLink.NOW - 60_000;

    private PreviewFollow() {}

    public static FollowView order() {
        return new FollowView(
                List.of(
                        hit("orders", 0, "checkout", "billing", "mailer"),
                        hit("payments", 1, "billing", "ledger"),
                        hit("emails", 2, "mailer", "sender")),
                null,
                48_211,
                new FollowView.Scope(6, 48_211L, false, PreviewLink.NOW),
                List.of());
    }

    /// A message that each of the groups acknowledged.
    public static FollowView.Hit hit(String station, int step, String producer, String... groups) {
        long storedMillis = START + step * 1_200L;
        byte[] payload = "{\"orderId\":4711,\"customer\":\"Ada\",\"amount\":119.5}".getBytes(StandardCharsets.UTF_8);
        MessagesView.Message message = MessagesView.Message.builder()
                .partition(1)
                .sequence(110L + step)
                .storedMillis(storedMillis)
                .producer(producer)
                .size(payload.length)
                .payload(Base64.getEncoder().encodeToString(payload))
                .delivery(Stream.of(groups)
                        .map(group -> new MessagesView.Delivery(group, "settled", "acknowledged"))
                        .toList())
                .build();
        return new FollowView.Hit(
                station,
                message,
                true,
                Stream.of(groups).collect(Collectors.toMap(group -> group, _ -> storedMillis + 1_000)),
                null);
    }
}
