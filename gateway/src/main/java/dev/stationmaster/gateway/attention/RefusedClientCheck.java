package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Sums up the recently refused connections and publishes, for the users who may list connections.
public final class RefusedClientCheck implements AttentionCheck {
    private static final Duration RECENT = Duration.ofMinutes(5);

    private static final String PUBLISH_DENIED = "publish-denied";

    private final Cached<ClosedConnectionsView> refused;
    private final Clock clock;

    /// @param refused returns the refused connections, the latest first
    public RefusedClientCheck(Supplier<ClosedConnectionsView> refused, Clock clock) {
        this.refused = new Cached<>(refused);
        this.clock = clock;
    }

    @Override
    public String name() {
        return AttentionView.CHECK_CONNECTIONS;
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.REFUSED_CLIENTS, AttentionView.DENIED_PUBLISHES);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!rights.manages()) {
            return Result.NONE;
        }
        ClosedConnectionsView view = refused.get();
        long sinceMillis = clock.millis() - RECENT.toMillis();
        Map<Boolean, List<ClosedConnectionsView.Row>> recent = view.connections().stream()
                .filter(row -> row.lastMillis() > sinceMillis)
                .collect(Collectors.groupingBy(row -> row.reason().equals(PUBLISH_DENIED)));
        List<Item> items = new ArrayList<>();
        recent.forEach((isPublish, rows) -> items.add(isPublish ? publishes(rows) : item(rows)));
        return new Result(items, view.silentNodes().isEmpty());
    }

    private static Item publishes(List<ClosedConnectionsView.Row> rows) {
        long count = rows.stream().mapToLong(ClosedConnectionsView.Row::count).sum();
        ClosedConnectionsView.Row latest = rows.getFirst();
        String text = "The nodes dropped " + ItemText.count(count, "forbidden MQTT message") + ".";
        return Item.builder(AttentionView.DENIED_PUBLISHES, AttentionView.WARNING, text)
                .subject("mqtt")
                .count(count)
                .latestMillis(latest.lastMillis())
                .client(latest.host())
                .user(latest.user())
                .reason(ItemText.shorten(latest.message()))
                .remedy(
                        "Correct the topic, or the role of user " + latest.user() + ".",
                        "connection",
                        "ls",
                        "--refused")
                .dismissible(true)
                .build();
    }

    private static Item item(List<ClosedConnectionsView.Row> rows) {
        long count = rows.stream().mapToLong(ClosedConnectionsView.Row::count).sum();
        ClosedConnectionsView.Row latest = rows.getFirst();
        String text = "The nodes refused " + ItemText.count(count, "client connection") + ".";
        return Item.builder(AttentionView.REFUSED_CLIENTS, AttentionView.WARNING, text)
                .count(count)
                .latestMillis(latest.lastMillis())
                .client(latest.host())
                .user(latest.user())
                .reason(ItemText.shorten(latest.message()))
                .remedy("Correct the credentials or the role of the client.", "connection", "ls", "--refused")
                .dismissible(true)
                .build();
    }
}
