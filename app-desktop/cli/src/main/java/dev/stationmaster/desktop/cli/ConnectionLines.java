package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.contract.ConnectionsView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The text output of `connection`.
final class ConnectionLines {
    private static final String OPEN_ROW = "%-4s %-8s %-20s %-20s %-22s %8s %8s  %s";
    private static final String CLOSED_ROW = "%-20s %7s %-4s %-7s %-9s %-15s %-16s %-20s %s";
    private static final String DETAIL = "%-14s%s";

    private ConnectionLines() {}

    static List<String> open(ConnectionsView view) {
        List<String> rows = view.connections().stream()
                .map(row -> OPEN_ROW.formatted(
                        row.node(),
                        row.id(),
                        row.internal() ? "(internal)" : row.user(),
                        row.vhost().isEmpty() || row.vhost().equals("/")
                                ? row.sdk()
                                : row.sdk() + " (" + row.vhost() + ")",
                        row.address(),
                        row.rates() == null ? "-" : rate(row.rates().inMessages()),
                        row.rates() == null ? "-" : rate(row.rates().outMessages()),
                        row.label()))
                .toList();
        String header = OPEN_ROW.formatted("NODE", "ID", "USER", "SDK", "ADDRESS", "IN/S", "OUT/S", "NAME");
        return table(header, rows, view.matching(), view.silentNodes());
    }

    static List<String> closed(ClosedConnectionsView view) {
        List<String> rows = view.connections().stream()
                .map(row -> CLOSED_ROW.formatted(
                        time(row.lastMillis()),
                        row.count(),
                        row.node(),
                        row.refused() ? "refused" : "closed",
                        row.protocol(),
                        row.host(),
                        orDash(row.user()),
                        orDash(row.name()),
                        row.message()))
                .toList();
        String header = CLOSED_ROW.formatted(
                "LAST", "COUNT", "NODE", "OUTCOME", "PROTOCOL", "ADDRESS", "USER", "NAME", "REASON");
        return table(header, rows, view.matching(), view.silentNodes());
    }

    private static List<String> table(String header, List<String> rows, int matching, List<Integer> silentNodes) {
        List<String> lines = new ArrayList<>();
        if (matching > 0) {
            lines.add(header);
        } else if (silentNodes.isEmpty()) {
            lines.add("No connections found.");
        }
        rows.forEach(row -> lines.add(row.stripTrailing()));
        if (rows.size() < matching) {
            lines.add(String.format(
                    Locale.ROOT,
                    "Showing %,d of %,d connections. Use --filter or --limit to see others.",
                    rows.size(),
                    matching));
        }
        silentNodes.forEach(node -> lines.add("Node " + node + " did not respond; its connections are unknown."));
        return lines;
    }

    static List<String> details(ConnectionsView.Row row) {
        List<String> lines = new ArrayList<>(List.of(
                DETAIL.formatted("Name", orDash(row.name())),
                DETAIL.formatted("User", row.internal() ? "(internal)" : orDash(row.user())),
                DETAIL.formatted("Protocol", orDash(row.protocol())),
                DETAIL.formatted("SDK", orDash(row.sdk())),
                DETAIL.formatted("Address", row.address()),
                DETAIL.formatted("Since", time(row.sinceMillis()))));
        if (!row.vhost().isEmpty()) {
            lines.add(DETAIL.formatted("Virtual host", row.vhost()));
        }
        for (ConnectionRoles.Producer producer : row.roles().producers()) {
            lines.add(DETAIL.formatted(
                    "Producer",
                    GroupLabel.ofProducer(orDash(producer.name())) + " on "
                            + StationName.queueLabel(producer.station())));
        }
        for (ConnectionRoles.Member member : row.roles().members()) {
            lines.add(DETAIL.formatted(
                    "Member",
                    StationName.inText(orDash(member.name())) + " of group " + GroupLabel.of(member.group()) + " on "
                            + StationName.queueLabel(member.station())));
        }
        List<ConnectionsView.Subscription> subscriptions =
                row.subscriptionList() == null ? List.of() : row.subscriptionList();
        for (ConnectionsView.Subscription each : subscriptions) {
            lines.add(DETAIL.formatted(
                    "Subscription",
                    each.subject()
                            + (each.queue().isEmpty() ? "" : " in group " + each.queue())
                            + (each.station().isEmpty() ? "" : " on " + StationName.queueLabel(each.station()))));
        }
        if (subscriptions.size() < row.subscriptions()) {
            lines.add(String.format(
                    Locale.ROOT, "Showing %,d of %,d subscriptions.", subscriptions.size(), row.subscriptions()));
        }
        if (!row.roles().complete()) {
            lines.add("Producers or members may be missing: the database or the node did not report all of them.");
        }
        return lines;
    }

    private static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, "%.1f", perSecond);
    }
}
