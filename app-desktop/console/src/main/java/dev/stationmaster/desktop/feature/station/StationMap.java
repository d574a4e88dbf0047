package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.RailwayPlan;
import dev.stationmaster.desktop.i18n.ClientText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.UnreadText;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationView.LiveSubscriber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns a station into the plan of its railway map, and into the words that say the same.
final class StationMap {
    /// A rate covers only seconds. Without this, the warning about occasional rejections would flicker.
    private static final long REJECTION_SHOWN_MILLIS = 60_000;

    /// The producer of the messages that a dead-letter station gets.
    private static final String DEAD_LETTERS = "$memphis_dls";

    private StationMap() {}

    static RailwayPlan plan(StationView view, long nowMillis) {
        boolean isWhole = view.partitions().stream().allMatch(partition -> partition.lastSeq() != null);
        return new RailwayPlan(
                view.producers().stream()
                        .map(producer -> producer(view, producer, nowMillis))
                        .toList(),
                view.partitions().stream()
                        .map(partition -> platform(partition, view.groups()))
                        .toList(),
                Stream.concat(
                                view.groups().stream().map(group -> group(group, nowMillis)),
                                subscribers(view).stream().map(StationMap::subscriber))
                        .toList(),
                t(isWhole ? "map.no.producers" : "map.unknown"),
                t(isWhole ? "map.no.groups" : "map.unknown"));
    }

    /// The map in one sentence, for those who do not see it.
    static String summary(StationView view) {
        long connected =
                view.producers().stream().filter(StationView.Producer::active).count();
        StringBuilder groups = new StringBuilder();
        for (StationView.Group group : view.groups()) {
            groups.append(groups.isEmpty() ? "" : "; ")
                    .append(t(
                            "map.summary.group",
                            GroupLabel.ofConsumers(group.name()),
                            Figures.count(group.lag()),
                            members(group)));
        }
        return t(
                        "map.summary",
                        StationName.of(view.settings().name()),
                        connected,
                        Figures.rate(inbound(view)),
                        view.partitions().size(),
                        groups.isEmpty() ? t("map.no.groups") : groups.toString())
                + (rejectedPerSecond(view.producers()) < RailwayPlan.RATE_MIN ? "" : " " + t("map.summary.rejected"));
    }

    /// Messages stored each second; null when a partition does not tell.
    static @Nullable Double inbound(StationView view) {
        return sum(view.partitions().stream()
                .map(StationView.Partition::inPerSecond)
                .toList());
    }

    /// Messages delivered each second; null when a group does not tell.
    static @Nullable Double outbound(StationView view) {
        return inbound(view) == null
                ? null
                : sum(view.groups().stream()
                        .map(StationView.Group::outPerSecond)
                        .toList());
    }

    private static @Nullable Double sum(List<@Nullable Double> rates) {
        double sum = 0;
        for (Double rate : rates) {
            if (rate == null) {
                return null;
            }
            sum += rate;
        }
        return sum;
    }

    /// Whether a group needs somebody.
    static boolean warned(StationView.Group group) {
        return group.diagnosis().kind().needsSomebody();
    }

    /// `steady`, `rising +12/s`, `falling −40/s`, or `nobody reads`.
    static String trend(StationView.Group group) {
        if (group.diagnosis().kind() == Diagnosis.Kind.NO_MEMBER) {
            return t("map.nobody");
        }
        if (group.diagnosis().awaitsSession()) {
            return t("map.offline");
        }
        Double trend = group.trendPerSecond();
        if (trend == null) {
            return Figures.UNKNOWN;
        }
        if (trend == 0) {
            return t("map.steady");
        }
        return trend > 0 ? t("map.rising", Figures.rate(trend)) : t("map.falling", Figures.rate(-trend));
    }

    private static RailwayPlan.Producer producer(StationView view, StationView.Producer producer, long nowMillis) {
        return new RailwayPlan.Producer(
                name(view, producer),
                connections(producer),
                flow(producer, nowMillis),
                producer.partitions(),
                rejected(List.of(producer), nowMillis));
    }

    /// `2 connections · MQTT`.
    static String connections(StationView.Producer producer) {
        String line = producer.active() ? t("map.connections", producer.connections()) : t("map.gone");
        return producer.lang().isEmpty() ? line : line + " · " + sdk(producer);
    }

    static String name(StationView view, StationView.Producer producer) {
        return switch (producer.name()) {
            case "" -> t("map.unnamed");
            case DEAD_LETTERS -> t("map.letters");
            default -> view.producerLabels().getOrDefault(producer.name(), GroupLabel.ofProducer(producer.name()));
        };
    }

    /// `620 / s`, `idle 7 min`, or that it is not known.
    static String flow(StationView.Producer producer, long nowMillis) {
        Double rate = producer.perSecond();
        return rate != null
                        && rate < RailwayPlan.RATE_MIN
                        && rejectedPerSecond(List.of(producer)) < RailwayPlan.RATE_MIN
                ? t("map.idle", Figures.span(nowMillis - producer.lastSeenMillis()))
                : t("map.rate", Figures.rate(rate));
    }

    /// `10 rejected / s`, `rejected 20 s ago`, or `""` if the schema rejected nothing of these producers lately.
    static String rejected(List<StationView.Producer> producers, long nowMillis) {
        double rate = rejectedPerSecond(producers);
        if (rate >= RailwayPlan.RATE_MIN) {
            return t("map.rejected", Figures.rate(rate));
        }
        return producers.stream()
                .map(StationView.Producer::lastRejectedMillis)
                .filter(Objects::nonNull)
                .map(last -> Math.max(0, nowMillis - last))
                .filter(age -> age < REJECTION_SHOWN_MILLIS)
                .min(Comparator.naturalOrder())
                .map(age -> t("map.rejected.ago", Figures.span(age)))
                .orElse("");
    }

    private static double rejectedPerSecond(List<StationView.Producer> producers) {
        return producers.stream()
                .map(StationView.Producer::rejectedPerSecond)
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    /// Language and version; a bare number is the protocol's version and says nothing to a person.
    private static String sdk(StationView.Producer producer) {
        String lang = ClientText.of(producer.lang());
        return producer.version().contains(".") ? lang + " " + producer.version() : lang;
    }

    static RailwayPlan.Platform platform(StationView.Partition partition, List<StationView.Group> groups) {
        List<RailwayPlan.Tick> ticks = new ArrayList<>();
        for (StationView.PartitionGroup at : partition.groups()) {
            for (int i = 0; i < groups.size(); i++) {
                if (groups.get(i).name().equals(at.group())) {
                    ticks.add(new RailwayPlan.Tick(i, at.ackFloorSeq(), at.deliveredSeq(), at.outPerSecond()));
                }
            }
        }
        return new RailwayPlan.Platform(
                partition.partition(),
                leader(partition),
                copies(partition),
                isSound(partition),
                partition.firstSeq(),
                partition.lastSeq(),
                ticks);
    }

    static String leader(StationView.Partition partition) {
        return partition.leader() == 0 ? t("map.no.leader") : t("map.leader", partition.leader());
    }

    static String copies(StationView.Partition partition) {
        return partition.copiesAlive() >= partition.copies()
                ? t("map.copies", partition.copies())
                : t("map.copies.some", partition.copiesAlive(), partition.copies());
    }

    private static boolean isSound(StationView.Partition partition) {
        return partition.leader() != 0 && partition.copiesAlive() >= partition.copies();
    }

    private static RailwayPlan.Group group(StationView.Group group, long nowMillis) {
        Long oldest = group.oldestUnsettledMillis();
        String age = oldest == null ? "" : t("map.oldest", Figures.span(nowMillis - oldest)) + " · ";
        String progress = group.lag() == 0 ? t("map.caught") : age + trend(group);
        String unread = UnreadText.mark(group.diagnosis(), nowMillis);
        return new RailwayPlan.Group(
                GroupLabel.ofConsumers(group.name()),
                members(group),
                t("map.lag", Figures.count(group.lag())),
                unread.isEmpty() ? progress : unread,
                warned(group),
                protocols(group));
    }

    static List<LiveSubscriber> subscribers(StationView view) {
        return Objects.requireNonNullElse(view.subscribers(), List.of());
    }

    static RailwayPlan.Group subscriber(LiveSubscriber subscriber) {
        return new RailwayPlan.Group(
                subscriber.name().isEmpty() ? t("map.unnamed") : subscriber.name(),
                subscriber.connections() > 1 ? t("map.connections", subscriber.connections()) : "",
                t("map.rate", Figures.rate(subscriber.perSecond())),
                t("map.subscriber"),
                false,
                ClientText.of("mqtt"),
                Objects.requireNonNullElse(subscriber.perSecond(), 0.0));
    }

    /// `MQTT, AMQP`, or `""` if all members use NATS.
    static String protocols(StationView.Group group) {
        return group.protocols().stream().map(ClientText::of).collect(Collectors.joining(", "));
    }

    static String members(StationView.Group group) {
        return group.members() == null ? t("map.members.unknown") : t("map.members", group.members());
    }
}
