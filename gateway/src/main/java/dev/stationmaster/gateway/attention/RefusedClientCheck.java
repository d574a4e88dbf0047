package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Sums up the recently refused connections in one item, for the users who may list connections.
public final class RefusedClientCheck implements AttentionCheck {
    private static final Duration RECENT = Duration.ofMinutes(5);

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
        return List.of(AttentionView.REFUSED_CLIENTS);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!rights.manages()) {
            return Result.NONE;
        }
        ClosedConnectionsView view = refused.get();
        long sinceMillis = clock.millis() - RECENT.toMillis();
        List<ClosedConnectionsView.Row> recent = view.connections().stream()
                .filter(row -> row.lastMillis() > sinceMillis)
                .toList();
        return new Result(
                recent.isEmpty() ? List.of() : List.of(item(recent)),
                view.silentNodes().isEmpty());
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
