package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.StationsView;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A cluster as large as the budgets speak of: 10,000 stations, each of which takes 20,000 messages a second.
final class LargeCluster extends PreviewLink {
    private static final int STATIONS = 10_000;
    private static final int MESSAGES_PER_MILLI = 20;
    private static final int PARTITIONS = 3;

    private final long madeMillis = System.currentTimeMillis();

    /// An order as JSON.
    static String order(long number) {
        return "{\"id\":" + number + ",\"amount\":" + (100 + number % 17) + ".5,\"region\":\"eu\",\"express\":true}";
    }

    @Override
    public StationsView stations() {
        return new StationsView(
                IntStream.range(0, STATIONS).mapToObj(LargeCluster::station).toList(), 300, List.of(), null);
    }

    private static StationsView.Row station(int number) {
        return new StationsView.Row(
                "%s-%05d".formatted(List.of("orders", "payments", "emails").get(number % 3), number),
                3,
                3,
                37_200L + number,
                15_300_000L,
                643.0,
                1264.0,
                3,
                (long) number,
                "audit",
                1,
                0L,
                "kept 7 d",
                "order v4",
                "always",
                NOW,
                List.of());
    }

    @Override
    public MessagesView messages(String station, MessageQuery query) {
        long stored = (System.currentTimeMillis() - madeMillis + 1_000) * MESSAGES_PER_MILLI;
        return new MessagesView(
                LongStream.range(0, query.limit())
                        .mapToObj(back -> message(stored - 1 - back))
                        .toList(),
                "older",
                null,
                IntStream.rangeClosed(1, PARTITIONS)
                        .boxed()
                        .collect(Collectors.toMap(
                                partition -> partition, partition -> (stored + PARTITIONS - partition) / PARTITIONS)));
    }

    private MessagesView.Message message(long number) {
        String body = order(number);
        return new MessagesView.Message(
                (int) (1 + number % PARTITIONS),
                1 + number / PARTITIONS,
                madeMillis - 1_000 + number / MESSAGES_PER_MILLI,
                "checkout",
                body.length(),
                List.of(),
                Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8)),
                false,
                List.of());
    }
}
