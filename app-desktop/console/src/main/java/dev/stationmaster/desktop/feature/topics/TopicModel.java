package dev.stationmaster.desktop.feature.topics;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicValue;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The selected topic: its last and retained message, and the history of one of its numbers. After the first response
/// it asks only for the newer part of the history.
final class TopicModel extends LiveModel<Optional<TopicModel.Snapshot>> {
    static final List<Duration> RANGES =
            List.of(Duration.ofMinutes(5), Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(7));

    private static final int FIELDS_MAX = 200;
    private static final TopicSeries NO_POINTS = new TopicSeries(List.of(), false);

    private final Supplier<ConsoleLink> link;
    private String topic = "";

    // They carry over to the next topic, so that similar devices can be compared.
    private String field = "";
    private Duration range = Duration.ofHours(1);

    /// One state of a topic.
    ///
    /// @param fields the numeric fields of its messages since it was selected
    /// @param field the plotted one, if there are any
    record Snapshot(TopicDetail detail, List<String> fields, String field, Duration range, TopicSeries series) {}

    TopicModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    void select(String next) {
        if (!next.equals(topic)) {
            topic = next;
            restart();
        }
    }

    /// `""` if none is selected.
    String topic() {
        return topic;
    }

    Duration range() {
        return range;
    }

    void plot(String nextField, Duration nextRange) {
        field = nextField;
        range = nextRange;
        askAgain();
    }

    Optional<Snapshot> snapshot() {
        return state().best().flatMap(Function.identity());
    }

    @Override
    protected BackgroundTask.Work<Optional<Snapshot>> request() {
        TopicsLink topics = link.get().topics();
        String name = topic;
        String wanted = field;
        Duration span = range;
        Optional<Snapshot> before = snapshot();
        long startMillis = clock().millis() - range.toMillis();
        return _ -> {
            if (name.isEmpty()) {
                return Optional.empty();
            }
            TopicDetail detail = topics.detail(name);
            List<String> fields = Stream.concat(
                            before.stream().flatMap(old -> old.fields().stream()), detail.numericFields().stream())
                    .distinct()
                    .limit(FIELDS_MAX)
                    .toList();
            String plotted = fields.isEmpty() || fields.contains(wanted) ? wanted : fields.getFirst();
            Optional<Snapshot> same = before.filter(old -> !old.fields().isEmpty()
                    && old.field().equals(plotted)
                    && old.range().equals(span));
            TopicSeries series = fields.isEmpty() || detail.messages() == 0
                    ? NO_POINTS
                    : update(topics, detail, plotted, startMillis, same);
            return Optional.of(new Snapshot(detail, fields, plotted, span, series));
        };
    }

    private static TopicSeries update(
            TopicsLink topics, TopicDetail detail, String field, long startMillis, Optional<Snapshot> before) {
        TopicValue seen = before.map(old -> old.detail().last()).orElse(null);
        if (seen == null) {
            return topics.series(detail.topic(), field, startMillis);
        }
        TopicSeries old = before.orElseThrow().series();
        if (seen.equals(detail.last())) {
            return join(old, NO_POINTS, startMillis, Long.MAX_VALUE);
        }
        long fromMillis = Math.max(startMillis, seen.storedMillis());
        return join(old, topics.series(detail.topic(), field, fromMillis), startMillis, fromMillis);
    }

    /// The old points from the start of the range until the newer ones begin, and those.
    private static TopicSeries join(TopicSeries old, TopicSeries newer, long startMillis, long newerFromMillis) {
        if (newer.truncated()) {
            return newer;
        }
        List<TopicSeries.Point> points = Stream.concat(
                        old.points().stream()
                                .filter(point ->
                                        point.storedMillis() >= startMillis && point.storedMillis() < newerFromMillis),
                        newer.points().stream())
                .toList();
        int excess = Math.max(0, points.size() - TopicSeries.MESSAGES_MAX);
        boolean reachesStart =
                !old.points().isEmpty() && old.points().getFirst().storedMillis() < startMillis;
        return new TopicSeries(points.subList(excess, points.size()), excess > 0 || (old.truncated() && !reachesStart));
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Optional<Snapshot> snapshot) {
        boolean hasValue = snapshot.map(Snapshot::detail)
                .filter(detail -> detail.last() != null || detail.retained() != null)
                .isPresent();
        return hasValue ? null : ViewState.Reason.NONE_EXIST;
    }
}
