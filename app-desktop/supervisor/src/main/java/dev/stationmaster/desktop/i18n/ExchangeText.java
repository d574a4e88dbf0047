package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes AMQP exchanges and the routes of messages, for the console and the command line.
public final class ExchangeText {
    private static final int NAMED_MAX = 5;

    private ExchangeText() {}

    /// Never empty.
    public static String name(String exchange) {
        return exchange.isEmpty() ? ExchangeGraph.DEFAULT_EXCHANGE : exchange;
    }

    /// `topic · internal`.
    public static String kind(ExchangeInfo exchange) {
        if (exchange.type().equals(ExchangeInfo.MISSING)) {
            return t("exchanges.missing");
        }
        return (exchange.name().isEmpty() ? t("exchanges.default") : exchange.type())
                + (exchange.internal() ? " · " + t("exchanges.internal") : "")
                + (exchange.autoDelete() ? " · " + t("exchanges.auto-delete") : "");
    }

    /// What a message must match to take the edge.
    public static String condition(ExchangeEdge edge) {
        String keys =
                edge.keys().stream().map(key -> key.isEmpty() ? "\"\"" : key).collect(Collectors.joining(", "));
        int more = edge.bindings() - edge.keys().size();
        return switch (edge.kind()) {
            case ExchangeEdge.ALTERNATE -> t("exchanges.edge.alternate");
            case ExchangeEdge.DEAD_LETTER ->
                keys.isEmpty() ? t("exchanges.edge.dead-letter") : t("exchanges.edge.dead-letter.key", keys);
            default -> {
                if (keys.isEmpty()) {
                    yield t(edge.bindings() == 0 ? "exchanges.edge.name" : "exchanges.edge.all");
                }
                yield more > 0 ? t("state.partial.more", keys, more) : keys;
            }
        };
    }

    /// The counts of unroutable messages, with the latest.
    public static String unroutable(ExchangeTraffic traffic, boolean isPartial, long nowMillis) {
        Long last = traffic.lastUnroutableMillis();
        if (last == null) {
            return t(isPartial ? "exchanges.unroutable.unknown" : "exchanges.unroutable.none");
        }
        String atLeast = isPartial ? "≥ " : "";
        return t(
                "exchanges.unroutable",
                atLeast + Figures.count(traffic.dropped()),
                atLeast + Figures.count(traffic.returned()),
                latest(last, traffic.lastUnroutableKey(), nowMillis));
    }

    static String latest(long atMillis, @Nullable String routingKey, long nowMillis) {
        String ago = Figures.span(Math.max(1000, (nowMillis - atMillis) / 1000 * 1000));
        return routingKey == null ? t("attention.latest", ago) : t("attention.latest.key", ago, routingKey);
    }

    /// Where a message would go.
    public static String route(ExchangeRoute route) {
        return describe("exchanges.route", route);
    }

    /// Where a message went.
    public static String sent(ExchangeRoute route) {
        return route.failures().isEmpty()
                ? describe("exchanges.sent", route)
                : t("exchanges.sent.failed", describe("exchanges.routed", route), String.join("; ", route.failures()));
    }

    private static String describe(String key, ExchangeRoute route) {
        if (route.reachesNothing()) {
            return t(key + ".none");
        }
        List<String> sentences = new ArrayList<>();
        List<String> names = route.graph().queues().stream()
                .limit(NAMED_MAX)
                .map(QueueInfo::name)
                .toList();
        int more = route.queueCount() - names.size();
        if (route.queueCount() > 0) {
            String listed = String.join(", ", names);
            sentences.add(t(
                    key,
                    Figures.count(route.queueCount()),
                    route.queueCount(),
                    names.isEmpty()
                            ? t("exchanges.route.hidden")
                            : more > 0 ? t("state.partial.more", listed, Figures.count(more)) : listed));
        }
        if (!route.topicStation().isEmpty()) {
            sentences.add(t(key + ".topic", route.topicStation()));
        }
        return String.join(" ", sentences);
    }
}
