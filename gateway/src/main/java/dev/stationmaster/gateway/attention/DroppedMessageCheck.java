package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.ExchangeRequests.Drop;
import dev.stationmaster.engine.contract.ExchangeRequests.Drops;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.OptionalRequests;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the AMQP exchanges that drop messages because no queue matches. Their publishers are not notified.
public final class DroppedMessageCheck implements AttentionCheck {
    private final Cached<Optional<Drops>> drops;

    public DroppedMessageCheck(BrokerLink link) {
        this.drops = new Cached<>(() -> new OptionalRequests(link).send(ExchangeRequests.DROPS, Map.of(), Drops.class));
    }

    @Override
    public String name() {
        return AttentionView.CHECK_EXCHANGES;
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.DROPPED_MESSAGES);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent()) {
            return Result.UNKNOWN;
        }
        return drops.get()
                .map(reply ->
                        new Result(items(reply, rights), reply.silentNodes().isEmpty()))
                .orElse(Result.UNKNOWN);
    }

    private static List<Item> items(Drops reply, Rights rights) {
        return reply.exchanges().stream()
                .filter(drop -> rights.mayRead(drop.roleName()))
                .sorted(Comparator.comparingLong(Drop::count).reversed().thenComparing(Drop::roleName))
                .map(drop -> item(drop, rights))
                .toList();
    }

    private static Item item(Drop drop, Rights rights) {
        String text = (drop.exchange().isEmpty() ? "The default exchange" : "Exchange " + drop.exchange())
                + (drop.vhost().equals(ExchangeGraph.DEFAULT_VHOST) ? "" : " in virtual host " + drop.vhost())
                + " dropped " + ItemText.count(drop.count(), "message") + " that matched no queue.";
        String key = rights.mayRead(drop.keyRoleName()) ? drop.routingKey() : null;
        return Item.builder(AttentionView.DROPPED_MESSAGES, AttentionView.WARNING, text)
                .count(drop.count())
                .latestMillis(drop.lastMillis())
                .exchange(new AttentionView.DroppingExchange(drop.vhost(), drop.exchange(), key, drop.firstMillis()))
                .sinceMillis(drop.firstMillis())
                .remedy(
                        "Bind a queue, or correct the routing key.",
                        "exchange",
                        "info",
                        "--vhost=" + drop.vhost(),
                        drop.exchange().isEmpty() ? ExchangeGraph.DEFAULT_EXCHANGE : drop.exchange())
                .dismissible(rights.mayWrite(drop.roleName()))
                .build();
    }
}
