package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Station;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A session's subscriptions, indexed for matching topics and for planning sources. Confined to the event loop.
///
/// Filters with wildcards are found by their *shape*, the positions of the wildcards. Thousands of filters have only a
/// few shapes, and each shape turns a topic into the one filter that could match it.
final class SubscriptionIndex {
    /// By the filter's text.
    private final Map<String, MqttSubscription> subscriptions = new LinkedHashMap<>(2);

    /// How many filters have each shape, whose levels are `+`, `#` or empty.
    private final Map<List<String>, Integer> shapes = new LinkedHashMap<>(2);

    // The filters that are not shared.
    private final FilterCover all = new FilterCover();
    private final Map<String, FilterCover> byFirstLevel = new LinkedHashMap<>(2);

    private final Set<TopicFilter> shared = new LinkedHashSet<>(0);

    int size() {
        return subscriptions.size();
    }

    Collection<MqttSubscription> all() {
        return Collections.unmodifiableCollection(subscriptions.values());
    }

    @Nullable
    MqttSubscription get(String text) {
        return subscriptions.get(text);
    }

    /// Makes a filter count for the sources, before its subscription begins.
    void expect(TopicFilter filter) {
        if (filter.isShared()) {
            shared.add(filter);
        } else {
            all.add(filter.pattern());
            byFirstLevel
                    .computeIfAbsent(filter.firstLevel(), _ -> new FilterCover())
                    .add(filter.pattern());
        }
    }

    void put(MqttSubscription subscription) {
        TopicFilter filter = subscription.filter();
        expect(filter);
        if (subscriptions.put(filter.text(), subscription) == null) {
            countShape(filter, 1);
        }
    }

    @Nullable
    MqttSubscription remove(String text) {
        MqttSubscription removed = subscriptions.remove(text);
        if (removed == null) {
            return null;
        }
        TopicFilter filter = removed.filter();
        countShape(filter, -1);
        if (!shared.remove(filter)) {
            all.remove(filter.pattern());
            byFirstLevel.computeIfPresent(filter.firstLevel(), (_, cover) -> {
                cover.remove(filter.pattern());
                return cover.isEmpty() ? null : cover;
            });
        }
        return removed;
    }

    private void countShape(TopicFilter filter, int change) {
        if (!filter.isShared() && !TopicNames.isName(filter.pattern())) {
            List<String> shape = Stream.of(filter.pattern().split("/", -1))
                    .map(level -> level.equals("+") || level.equals("#") ? level : "")
                    .toList();
            shapes.merge(shape, change, (count, added) -> count + added == 0 ? null : count + added);
        }
    }

    /// The subscriptions that match a topic name and are not shared.
    List<MqttSubscription> matching(String topic) {
        List<MqttSubscription> found = new ArrayList<>(1);
        addIfMatching(topic, topic, found);
        if (!shapes.isEmpty()) {
            String[] levels = topic.split("/", -1);
            for (List<String> shape : shapes.keySet()) {
                boolean fits =
                        shape.getLast().equals("#") ? levels.length >= shape.size() - 1 : levels.length == shape.size();
                if (fits) {
                    addIfMatching(filterOf(shape, levels), topic, found);
                }
            }
        }
        return found;
    }

    private static String filterOf(List<String> shape, String[] levels) {
        StringBuilder filter = new StringBuilder();
        for (int i = 0; i < shape.size(); i++) {
            filter.append(i == 0 ? "" : "/").append(shape.get(i).isEmpty() ? levels[i] : shape.get(i));
        }
        return filter.toString();
    }

    private void addIfMatching(String text, String topic, List<MqttSubscription> found) {
        MqttSubscription candidate = subscriptions.get(text);
        if (candidate != null
                && !candidate.filter().isShared()
                && candidate.filter().matches(topic)) {
            found.add(candidate);
        }
    }

    Set<TopicFilter> sharedFilters() {
        return Collections.unmodifiableSet(shared);
    }

    /// Of the filters that are not shared, including `+` and `#`.
    Set<String> firstLevels() {
        return Collections.unmodifiableSet(byFirstLevel.keySet());
    }

    /// Covers the filters that are not shared.
    Set<String> cover() {
        return all.patterns();
    }

    /// Covers those of them whose first level matches this one.
    Stream<String> cover(String firstLevel) {
        return Stream.of(firstLevel, "+", "#")
                .flatMap(level -> Stream.ofNullable(byFirstLevel.get(level)))
                .flatMap(cover -> cover.patterns().stream());
    }

    /// Whether a subscription that is not shared concerns the station, and is older than it.
    boolean hasOlderThan(Station station) {
        return subscriptions.values().stream()
                .anyMatch(subscription -> !subscription.filter().isShared()
                        && subscription.isOlderThan(station.id())
                        && subscription.filter().concerns(station.name()));
    }
}
