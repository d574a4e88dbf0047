package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The text output of `session`.
final class SessionLines {
    private static final String ROW = "%-16s %-20s %-24s %9s  %s";
    private static final String FILTER_ROW = "%-3s %-19s  %s";
    private static final String DETAIL = "%-14s%s";

    private SessionLines() {}

    static List<String> list(MqttSessionsView view, long nowMillis) {
        List<String> lines = new ArrayList<>();
        lines.add(
                view.matching() == 0
                        ? "No MQTT sessions found."
                        : ROW.formatted("USER", "STATE", "EXPIRES", "BACKLOG", "CLIENT ID"));
        for (MqttSessionsView.Row row : view.sessions()) {
            MqttSessionInfo session = row.session();
            lines.add(ROW.formatted(
                    session.user(),
                    MqttSessionText.state(session, nowMillis),
                    MqttSessionText.expiry(session, nowMillis),
                    count(row.backlog()),
                    session.clientId()));
        }
        addRemainder(lines, view.sessions().size(), view.matching(), "sessions");
        return lines;
    }

    static List<String> details(MqttSessionDetails details, long nowMillis) {
        MqttSessionInfo session = details.session();
        List<String> lines = new ArrayList<>(List.of(
                DETAIL.formatted("Client ID", session.clientId()),
                DETAIL.formatted("User", session.user()),
                DETAIL.formatted(
                        "State",
                        MqttSessionText.state(session, nowMillis) + ", since "
                                + TypedValues.formatTime(session.sinceMillis())),
                DETAIL.formatted("Expires", MqttSessionText.expiry(session, nowMillis)),
                DETAIL.formatted("Backlog", count(details.backlog()))));
        details.groups()
                .forEach(group -> lines.add(DETAIL.formatted(
                        "Group",
                        GroupLabel.of(session.group()) + " on " + StationName.queueLabel(group.station()) + ", lag "
                                + count(group.lag()))));
        if (!Long.valueOf(0).equals(details.savedCopies())) {
            lines.add(DETAIL.formatted("Saved copies", count(details.savedCopies())));
        }
        MqttSessionDetails.Will will = details.will();
        lines.add(DETAIL.formatted("Will", will == null ? "none" : MqttSessionText.will(will)));
        if (will != null) {
            lines.add(DETAIL.formatted("Will payload", MqttSessionText.payload(will)));
        }
        lines.add(DETAIL.formatted("Filters", count((long) details.filterCount())));
        if (!details.filters().isEmpty()) {
            lines.add("");
            lines.add(FILTER_ROW.formatted("QOS", "SINCE", "FILTER"));
        }
        for (MqttSessionDetails.Filter filter : details.filters()) {
            String options = MqttSessionText.options(filter);
            lines.add(FILTER_ROW.formatted(
                    filter.qos(),
                    TypedValues.formatTime(filter.sinceMillis()),
                    filter.filter() + (options.isEmpty() ? "" : "  (" + options + ")")));
        }
        addRemainder(lines, details.filters().size(), details.matchingFilters(), "filters");
        return lines;
    }

    private static void addRemainder(List<String> lines, int shown, int matching, String noun) {
        if (shown < matching) {
            lines.add(String.format(
                    Locale.ROOT,
                    "Showing %,d of %,d %s. Use --filter, --offset or --limit to see others.",
                    shown,
                    matching,
                    noun));
        }
    }

    private static String count(@Nullable Long value) {
        return value == null ? "unknown" : String.format(Locale.ROOT, "%,d", value);
    }
}
