package dev.stationmaster.gateway.topic;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns topics into the rows of a partly expanded tree in one pass, and keeps only the rows of a query's window.
final class TreeWindow {
    private static final int LIMIT_DEFAULT = 100;

    private final Set<String> toggled;
    private final boolean expandsAll;
    private final @Nullable String selected;
    private final int offset;
    private final int limit;
    private final Level all = new Level("", true);

    /// The rows on the way to the latest topic.
    private final List<Level> ancestors = new ArrayList<>();

    private final List<Level> window = new ArrayList<>();
    private int rowCount;
    private @Nullable Integer selectedRow;

    private static final class Level {
        final String path;
        final boolean isOpen;

        @Nullable
        KnownTopic own;

        long topicsBelow;
        long retainedBelow;
        double perSecond;

        Level(String path, boolean isOpen) {
            this.path = path;
            this.isOpen = isOpen;
        }

        void count(KnownTopic topic) {
            perSecond += topic.perSecond();
            if (topic.name().length() == path.length()) {
                own = topic;
            } else {
                topicsBelow++;
                retainedBelow += topic.retained() == null ? 0 : 1;
            }
        }

        TopicTree.Row toRow() {
            return new TopicTree.Row(
                    path,
                    isOpen && topicsBelow > 0,
                    own != null,
                    own != null && own.retained() != null,
                    topicsBelow,
                    retainedBelow,
                    KnownTopic.knownRate(perSecond),
                    null);
        }
    }

    /// @throws Refusal if the window is invalid
    TreeWindow(TopicTree.Query query) {
        this.toggled = new HashSet<>(Objects.requireNonNullElse(query.toggled(), List.of()));
        this.expandsAll = Objects.requireNonNullElse(query.expandAll(), false);
        this.selected = query.selected();
        this.offset = Objects.requireNonNullElse(query.offset(), 0);
        this.limit = Objects.requireNonNullElse(query.limit(), LIMIT_DEFAULT);
        if (offset < 0 || limit < 1 || limit > TopicTree.ROWS_MAX) {
            throw Refusal.invalid("Invalid offset " + offset + " or limit " + limit
                    + " (expected: an offset from 0, and a limit of 1 to " + TopicTree.ROWS_MAX + ")");
        }
    }

    /// Call it in [TopicOrder].
    void add(KnownTopic topic) {
        String name = topic.name();
        while (!ancestors.isEmpty() && !TopicSelection.isWithin(name, ancestors.getLast().path)) {
            ancestors.removeLast();
        }
        while (ancestors.isEmpty()
                || (ancestors.getLast().isOpen && ancestors.getLast().path.length() < name.length())) {
            int slash = name.indexOf(
                    '/', ancestors.isEmpty() ? 0 : ancestors.getLast().path.length() + 1);
            addRow(slash < 0 ? name : name.substring(0, slash));
        }
        all.count(topic);
        for (Level level : ancestors) {
            level.count(topic);
        }
    }

    private void addRow(String path) {
        Level level = new Level(path, expandsAll != toggled.contains(path));
        ancestors.add(level);
        if (rowCount >= offset && window.size() < limit) {
            window.add(level);
        }
        if (path.equals(selected)) {
            selectedRow = rowCount;
        }
        rowCount++;
    }

    /// Those of the window's rows.
    List<KnownTopic> topics() {
        return window.stream().flatMap(level -> Stream.ofNullable(level.own)).toList();
    }

    TopicTree toTree(Map<String, TopicValue> values, TopicCoverage coverage) {
        List<TopicTree.Row> rows = window.stream()
                .map(level -> level.toRow().withValue(values.get(level.path)))
                .toList();
        return new TopicTree(
                rows,
                offset,
                rowCount,
                selectedRow,
                all.topicsBelow,
                all.retainedBelow,
                KnownTopic.knownRate(all.perSecond),
                coverage);
    }
}
