package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Facts;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.UnreadText;
import dev.stationmaster.gateway.contract.StationView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The facts of the railway map as a table, for those who want or need them so.
final class StationTable {
    /// One line: a producer, a partition, or where a group stands on a partition.
    record Line(String kind, String name, String where, String first, String second, String rate) {}

    private StationTable() {}

    static Facts facts(StationView view, long nowMillis) {
        List<Line> lines = lines(view, nowMillis);
        return Facts.of(
                List.of(
                        Facts.Column.text(t("map.table.kind"), 120),
                        Facts.Column.text(t("map.table.name"), 160),
                        Facts.Column.text(t("map.table.where"), 240),
                        Facts.Column.figure(t("map.table.first"), 130),
                        Facts.Column.figure(t("map.table.second"), 130),
                        Facts.Column.figure(t("map.table.rate"), 90)),
                lines.stream()
                        .map(line -> List.of(
                                line.kind(), line.name(), line.where(), line.first(), line.second(), line.rate()))
                        .toList());
    }

    static List<Line> lines(StationView view, long nowMillis) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(
                t("map.table.station"),
                StationName.of(view.settings().name()),
                t(
                        "map.table.parts",
                        view.producers().stream()
                                .filter(StationView.Producer::active)
                                .count(),
                        view.partitions().size()),
                "",
                "",
                Figures.rate(StationMap.inbound(view))));
        for (StationView.Producer producer : view.producers()) {
            lines.add(new Line(
                    t("map.table.producer"),
                    StationMap.name(view, producer),
                    StationMap.connections(producer),
                    StationMap.rejected(List.of(producer), nowMillis),
                    "",
                    Figures.rate(producer.perSecond())));
        }
        for (StationView.Partition partition : view.partitions()) {
            boolean isEmpty = StationMap.platform(partition, List.of()).isEmpty();
            lines.add(new Line(
                    t("map.table.partition"),
                    t("map.partition", partition.partition()),
                    StationMap.leader(partition) + " · " + StationMap.copies(partition),
                    isEmpty ? t("map.partition.empty") : t("map.table.from", Figures.count(partition.firstSeq())),
                    isEmpty ? "" : t("map.table.to", Figures.count(partition.lastSeq())),
                    Figures.rate(partition.inPerSecond())));
        }
        for (StationView.Group group : view.groups()) {
            Long oldest = group.oldestUnsettledMillis();
            lines.add(new Line(
                    t("map.table.group"),
                    GroupLabel.ofConsumers(group.name()),
                    Stream.of(
                                    StationMap.members(group),
                                    StationMap.protocols(group),
                                    StationMap.trend(group),
                                    UnreadText.mark(group.diagnosis(), nowMillis))
                            .filter(part -> !part.isEmpty())
                            .collect(Collectors.joining(" · ")),
                    t("map.lag", Figures.count(group.lag())),
                    oldest == null ? "" : t("map.oldest", Figures.span(nowMillis - oldest)),
                    Figures.rate(group.outPerSecond())));
        }
        for (StationView.LiveSubscriber subscriber : StationMap.subscribers(view)) {
            lines.add(new Line(
                    t("map.subscriber"),
                    StationMap.subscriber(subscriber).name(),
                    t("map.connections", subscriber.connections()),
                    "",
                    "",
                    Figures.rate(subscriber.perSecond())));
        }
        return lines;
    }
}
