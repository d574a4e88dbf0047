package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicList;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The text output of `topic`.
final class TopicLines {
    private static final String DETAIL = "%-16s%s";
    private static final String UNKNOWN = "-";
    private static final String NONE = "No topics found.";
    private static final int NAME_WIDTH_MAX = 60;
    private static final int PREVIEW_CHARS = 80;

    private TopicLines() {}

    static List<String> list(TopicList list, long nowMillis) {
        String row = nameColumn(list.topics().stream().map(TopicList.Entry::topic)) + " %-8s %7s %7s  %s";
        List<String> lines = new ArrayList<>();
        lines.add(list.topics().isEmpty() ? NONE : row.formatted("TOPIC", "RETAINED", "IN/S", "AGE", "VALUE"));
        for (TopicList.Entry entry : list.topics()) {
            TopicValue value = entry.value();
            lines.add(row.formatted(
                    entry.topic(),
                    entry.retained() ? "yes" : "",
                    rate(entry.perSecond()),
                    value == null ? UNKNOWN : TopicText.age(value, nowMillis),
                    value == null ? UNKNOWN : preview(value)));
        }
        addOmissions(
                lines, list.next() == null ? 0 : list.total() - list.topics().size(), list.coverage());
        return lines;
    }

    static List<String> tree(TopicTree tree, long nowMillis) {
        String format = nameColumn(tree.rows().stream().map(TopicLines::indented)) + " %7s %8s %7s %7s  %s";
        List<String> lines = new ArrayList<>();
        lines.add(
                tree.rows().isEmpty() ? NONE : format.formatted("TOPIC", "TOPICS", "RETAINED", "IN/S", "AGE", "VALUE"));
        for (TopicTree.Row row : tree.rows()) {
            TopicValue value = row.value();
            long retained = row.retainedBelow() + (row.retained() ? 1 : 0);
            lines.add(format.formatted(
                            indented(row),
                            row.topicsBelow() == 0 ? "" : row.topicsBelow(),
                            retained == 0 ? "" : retained,
                            rate(row.perSecond()),
                            value == null ? "" : TopicText.age(value, nowMillis),
                            value == null ? "" : preview(value))
                    .stripTrailing());
        }
        addOmissions(lines, tree.rowCount() - tree.rows().size(), tree.coverage());
        return lines;
    }

    private static String indented(TopicTree.Row row) {
        String[] levels = row.path().split("/", -1);
        String name = levels[levels.length - 1];
        return "  ".repeat(levels.length - 1) + (name.isEmpty() ? "(empty)" : name);
    }

    private static String nameColumn(Stream<String> names) {
        return "%-" + Math.clamp(names.mapToInt(String::length).max().orElse(0), 20, NAME_WIDTH_MAX) + "s";
    }

    private static void addOmissions(List<String> lines, long rows, TopicCoverage coverage) {
        if (rows > 0) {
            lines.add(rows + " more. Narrow the filter, or raise --limit.");
        }
        if (coverage.truncated()) {
            lines.add("Some topics are left out, because the gateway has no memory for more.");
        }
        if (!coverage.missing().isEmpty()) {
            lines.add("No response from " + String.join(", ", coverage.missing()) + ". The list may be incomplete.");
        }
    }

    static List<String> detail(TopicDetail detail) {
        List<String> lines = new ArrayList<>(List.of(
                DETAIL.formatted("Topic", detail.topic()),
                DETAIL.formatted("Station", detail.station()),
                DETAIL.formatted("Messages", detail.messages())));
        addValue(lines, "Last", detail.last());
        addValue(lines, "Retained", detail.retained());
        if (!namedFields(detail).isEmpty()) {
            lines.add(DETAIL.formatted("Numeric fields", namedFields(detail)));
        }
        return lines;
    }

    private static void addValue(List<String> lines, String name, @Nullable TopicValue value) {
        if (value == null) {
            lines.add(DETAIL.formatted(name, "none"));
            return;
        }
        PayloadFields fields = value.fields();
        lines.add(DETAIL.formatted(
                name, Instant.ofEpochMilli(value.storedMillis()) + ", " + value.payloadBytes() + " bytes"));
        lines.add(DETAIL.formatted(
                "", fields == null || fields.json() == null ? TopicText.preview(value) : fields.json()));
    }

    static List<String> series(TopicSeries series) {
        List<String> lines = new ArrayList<>();
        if (series.truncated()) {
            lines.add("Older messages were not read.");
        }
        series.points()
                .forEach(point -> lines.add("%-24s  %s"
                        .formatted(Instant.ofEpochMilli(point.storedMillis()), TopicText.number(point.value()))));
        return lines;
    }

    static List<String> noValues(TopicDetail detail) {
        String fields = namedFields(detail);
        return List.of("No numeric values found in this range."
                + (fields.isEmpty() ? "" : " For --field, the last message has: " + fields));
    }

    private static String namedFields(TopicDetail detail) {
        return String.join(", ", detail.numericFields());
    }

    private static String preview(TopicValue value) {
        String text = TopicText.preview(value);
        return text.codePointCount(0, text.length()) <= PREVIEW_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, PREVIEW_CHARS)) + "…";
    }

    private static String rate(@Nullable Double perSecond) {
        return perSecond == null ? UNKNOWN : Figures.plain(Figures.rate(perSecond));
    }
}
