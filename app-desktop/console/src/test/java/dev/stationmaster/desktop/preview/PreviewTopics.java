package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A home with a few topics, and `fleet` with 50,000 trucks. A filter matches the paths that contain it.
public final class PreviewTopics implements TopicsLink {
    public static final String CLIMATE = "home/kitchen/climate";
    public static final int TRUCKS = 50_000;

    public final List<String> cleared = new CopyOnWriteArrayList<>();
    public final List<Long> seriesSince = new CopyOnWriteArrayList<>();
    public volatile TopicCoverage coverage = TopicCoverage.COMPLETE;
    public volatile long lastMillis = System.currentTimeMillis() - 4_000;

    private final Consumer<String> onCall;

    public PreviewTopics(Consumer<String> onCall) {
        this.onCall = onCall;
    }

    @Override
    public TopicTree tree(TopicTree.Query query) {
        onCall.accept("topics " + query.filter());
        Predicate<String> isOpen = path -> query.expandAll() != query.toggled().contains(path);
        List<String> paths = new ArrayList<>(List.of("fleet"));
        if (isOpen.test("fleet")) {
            IntStream.rangeClosed(1, TRUCKS).forEach(number -> paths.add("fleet/truck" + number));
        }
        paths.add("home");
        if (isOpen.test("home")) {
            paths.add("home/kitchen");
            paths.addAll(isOpen.test("home/kitchen") ? List.of(CLIMATE, "home/kitchen/light") : List.of());
        }
        paths.removeIf(path -> !path.contains(query.filter()));
        List<TopicTree.Row> rows = paths.stream()
                .skip(query.offset())
                .limit(query.limit())
                .map(path -> row(path, isOpen.test(path)))
                .toList();
        int selected = paths.indexOf(query.selected());
        return new TopicTree(
                rows, query.offset(), paths.size(), selected < 0 ? null : selected, TRUCKS + 2, 2, 12.5, coverage);
    }

    private TopicTree.Row row(String path, boolean isOpen) {
        long below = below(path);
        boolean isHome = path.startsWith("home");
        return new TopicTree.Row(
                path,
                isOpen && below > 0,
                below == 0,
                below == 0 && isHome,
                below,
                isHome ? below : 0,
                0.2,
                below == 0 ? value(path) : null);
    }

    private static long below(String path) {
        return switch (path) {
            case "fleet" -> TRUCKS;
            case "home", "home/kitchen" -> 2;
            default -> 0;
        };
    }

    private TopicValue value(String topic) {
        byte[] payload = (topic.equals(CLIMATE) ? "{\"temperature\":-3.5,\"humidity\":48}" : "ON")
                .getBytes(StandardCharsets.UTF_8);
        return new TopicValue(
                "mqtt", 1, 7, lastMillis, payload.length, Base64.getEncoder().encodeToString(payload), false, null);
    }

    @Override
    public TopicDetail detail(String topic) {
        onCall.accept("topic " + topic);
        if (below(topic) > 0) {
            return new TopicDetail(topic, "mqtt", 0, null, null, List.of());
        }
        List<String> fields = topic.equals(CLIMATE) ? List.of("temperature", "humidity") : List.of("");
        return new TopicDetail(topic, "mqtt", 60, value(topic), topic.startsWith("home") ? value(topic) : null, fields);
    }

    @Override
    public TopicSeries series(String topic, String field, long sinceMillis) {
        seriesSince.add(sinceMillis);
        return new TopicSeries(
                IntStream.range(-59, 1)
                        .mapToObj(step -> new TopicSeries.Point(
                                lastMillis + step * 10_000L,
                                (field.equals("humidity") ? 48 : -3.5) + Math.sin(step / 8.0)))
                        .filter(point -> point.storedMillis() >= sinceMillis)
                        .toList(),
                false);
    }

    @Override
    public ClearRetained.Result countRetained(String filter) {
        return new ClearRetained.Result(filter.endsWith("#") ? 2 : 1, 0, 0, false);
    }

    @Override
    public ClearRetained.Result clearRetained(String filter) {
        cleared.add(filter);
        return countRetained(filter);
    }
}
