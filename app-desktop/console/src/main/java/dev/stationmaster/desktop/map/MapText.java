package dev.stationmaster.desktop.map;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Facts;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.map.MapGraph.Box;
import dev.stationmaster.desktop.map.MapGraph.Line;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.MapProblem;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The texts of the map, and its table form.
final class MapText {
    /// No figure is wider than this one.
    static final String WIDEST_FIGURE = "888M";

    private static final int PROBLEMS_MAX = 5;

    private static final Set<String> FAULTS = Set.of(
            IncidentKinds.DUPLICATE_WORK,
            IncidentKinds.NO_ACKS,
            IncidentKinds.RETRY_LOOP,
            IncidentKinds.CRASH_LOOP,
            IncidentKinds.REJECTIONS,
            IncidentKinds.HOARDING,
            IncidentKinds.BLOCKED_CLIENT,
            IncidentKinds.SHARED_CLIENT_ID,
            IncidentKinds.CONNECTION_WASTE,
            IncidentKinds.UNKNOWN_DELIVERY_TAG,
            IncidentKinds.SLOW_SUBSCRIBER,
            IncidentKinds.NEAR_NAME,
            IncidentKinds.REUSED_ID,
            IncidentKinds.FEEDBACK_LOOP,
            AttentionView.REFUSED_CLIENTS,
            AttentionView.DENIED_PUBLISHES,
            AttentionView.DROPPED_MESSAGES,
            AttentionView.DROPPED_BACKLOG);

    private MapText() {}

    /// The line below a box's name.
    static String detail(Box box) {
        if (box.isFolded()) {
            return t(
                    "system.count." + kindKey(box.kind()),
                    compact((long) box.members().size()),
                    box.members().size());
        }
        if (box.fault().isPresent()) {
            String kind = box.fault().get().kind();
            return t(FAULTS.contains(kind) ? "system.fault." + kind : "system.fault");
        }
        if (box.isGone()) {
            return box.isMapComplete() ? t("system.gone") : t("system.unseen");
        }
        Vertex vertex = box.members().getFirst();
        if (vertex.instances() > 1) {
            return t("system.instances", compact((long) vertex.instances()));
        }
        boolean isQueue =
                vertex.kind().equals(SystemMapView.STATION) && !vertex.vhost().isEmpty();
        return t("system.kind." + (isQueue ? "queue" : kindKey(vertex.kind())));
    }

    /// Every text that may appear below a box's name, at its widest.
    static List<String> widestDetails(Box box) {
        String kind = kindKey(box.kind());
        String deadLetters = kind.equals(SystemMapView.STATION) ? t("system.dead", WIDEST_FIGURE, 2) : "";
        if (box.isFolded()) {
            return List.of(t("system.count." + kind, WIDEST_FIGURE, 2) + "  " + deadLetters);
        }
        return List.of(t("system.kind." + kind), t("system.gone"), t("system.instances", "888"), deadLetters);
    }

    /// The last line of a box whose queues have no consumers; otherwise empty.
    static String unread(Box box) {
        Long lag = box.unreadLag();
        return box.unread().isEmpty() ? "" : unread(box, lag != null && lag == 0 ? "" : compact(lag));
    }

    static String unread(Box box, String lag) {
        int count = box.unread().size();
        return join(
                count == box.members().size() ? t("system.unread") : t("system.unread.some", compact((long) count)),
                lag.isEmpty() ? "" : t("system.lag", lag));
    }

    /// Empty if there are none.
    static String deadLetters(Box box) {
        Long count = box.deadLetters();
        return count != null && count == 0 ? "" : t("system.dead", compact(count), count == null ? 2 : count);
    }

    static String rate(Line line) {
        Double rate = line.rate();
        return line.isGone()
                ? ""
                : t("system.rate", rate == null || rate < 10 ? Figures.rate(rate) : compact(Math.round(rate)));
    }

    /// Empty without a group, or if it has caught up.
    static String lag(Line line) {
        Long lag = line.lag();
        boolean isCaughtUp = lag != null && lag == 0 && line.problems().isEmpty();
        return line.groups().isEmpty() || isCaughtUp ? "" : t("system.lag", compact(lag));
    }

    static String describe(Box box) {
        Vertex vertex = box.members().getFirst();
        return withProblems(
                box.isFolded()
                        ? join(box.label(), detail(box), deadLetters(box), unread(box))
                        : join(
                                box.label(),
                                box.isGone() ? lastSeen(vertex.goneSinceMillis()) : detail(box),
                                vertex.vhost().isEmpty() ? "" : t("exchanges.vhost.choice", vertex.vhost()),
                                String.join(", ", vertex.protocols()),
                                deadLetters(box),
                                unread(box)),
                box.problems());
    }

    static String describe(Line line, Box from, Box to) {
        List<Flow> groups = line.groups();
        String group = groups.isEmpty()
                ? ""
                : t("system.groups", groups.size(), groups.getFirst().groupLabel());
        return withProblems(
                join(from.label() + " → " + to.label(), flowKind(line.id().kind()), group, rate(line), lag(line)),
                line.problems());
    }

    /// One row for each flow, and for each vertex that has no flow or something to report. Nothing is folded.
    static Facts table(MapSelection selection) {
        Map<String, String> labels = selection.vertices().stream().collect(Collectors.toMap(Vertex::id, Vertex::label));
        Set<String> connected = selection.flows().stream()
                .flatMap(flow -> Stream.of(flow.from(), flow.to()))
                .collect(Collectors.toSet());
        List<Flow> flows = selection.flows();
        List<Vertex> vertices = selection.vertices().stream()
                .filter(vertex -> !connected.contains(vertex.id())
                        || !vertex.problems().isEmpty()
                        || !Objects.equals(vertex.deadLetters(), 0L))
                .toList();
        return new Facts(
                List.of(
                        Facts.Column.text(t("system.column.from"), 170),
                        Facts.Column.text(t("system.column.to"), 170),
                        Facts.Column.text(t("system.column.type"), 100),
                        Facts.Column.text(t("system.column.group"), 130),
                        Facts.Column.figure(t("system.column.rate"), 100),
                        Facts.Column.figure(t("system.column.lag"), 90),
                        Facts.Column.text(t("system.column.notes"), 240)),
                flows.size() + vertices.size(),
                at -> at < flows.size()
                        ? row(flows.get(at), labels)
                        : row(vertices.get(at - flows.size()), selection.isMapComplete()));
    }

    private static List<String> row(Flow flow, Map<String, String> labels) {
        return List.of(
                labels.getOrDefault(flow.from(), ""),
                labels.getOrDefault(flow.to(), ""),
                flowKind(flow.kind()),
                flow.groupLabel(),
                Figures.rate(flow.rate()),
                flow.group().isEmpty() ? "" : Figures.count(flow.lag()),
                join(lastSeen(flow.goneSinceMillis()), sentences(flow.problems(), " ")));
    }

    private static List<String> row(Vertex vertex, boolean isMapComplete) {
        Box box = new Box(vertex.id(), vertex.label(), List.of(vertex), false, List.of(), isMapComplete);
        return List.of(
                vertex.label(), "", detail(box), "", "", "", join(deadLetters(box), sentences(vertex.problems(), " ")));
    }

    /// A kind of a later release is shown as clients.
    private static String kindKey(String kind) {
        return switch (kind) {
            case SystemMapView.SERVICE, SystemMapView.GROUP, SystemMapView.EXCHANGE, SystemMapView.STATION -> kind;
            default -> SystemMapView.UNNAMED;
        };
    }

    private static String flowKind(String kind) {
        return switch (kind) {
            case SystemMapView.PUBLISH, SystemMapView.CONSUME, SystemMapView.ROUTE, SystemMapView.DEAD_LETTER ->
                t("system.flow." + kind);
            default -> kind;
        };
    }

    private static String lastSeen(long millis) {
        return millis == 0 ? "" : t("system.last-seen", Figures.time(millis));
    }

    private static String compact(@Nullable Long count) {
        if (count == null || count < 1000) {
            return Figures.count(count);
        }
        NumberFormat format = NumberFormat.getCompactNumberInstance(Locale.US, NumberFormat.Style.SHORT);
        format.setMaximumFractionDigits(count.toString().length() % 3 == 1 ? 1 : 0);
        return format.format(count);
    }

    private static String withProblems(String text, List<MapProblem> problems) {
        return VisibleText.lines((text + "\n" + sentences(problems, "\n")).strip());
    }

    private static String sentences(List<MapProblem> problems, String separator) {
        String first =
                problems.stream().limit(PROBLEMS_MAX).map(MapProblem::text).collect(Collectors.joining(separator));
        return problems.size() > PROBLEMS_MAX ? t("state.partial.more", first, problems.size() - PROBLEMS_MAX) : first;
    }

    private static String join(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }
}
