package dev.stationmaster.desktop.feature.order;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The order of one consumer group, live or paused at a time.
final class OrderModel extends LiveModel<OrderModel.Snapshot> {
    /// @param view null if the station has no consumer group
    record Snapshot(String group, @Nullable OrderView view, MessageKeys keys) {}

    private static final int MARKS_GROWTH = 4;

    private final String station;
    private final Supplier<ConsoleLink> link;
    private String group;
    private int marks = OrderView.MARKS_DEFAULT;
    private long untilMillis;
    private boolean needsKeys;
    private String orderedBy = "";
    private MessageKeys keys = MessageKeys.NONE;

    /// @param group `""` for the station's first
    OrderModel(String station, String group, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.group = group;
        this.link = link;
    }

    String station() {
        return station;
    }

    String group() {
        return group;
    }

    void selectGroup(String name) {
        group = name;
        marks = OrderView.MARKS_DEFAULT;
        untilMillis = 0;
        orderedBy = "";
        restart();
    }

    /// The time of the newest delivery that is shown, 0 while following new ones.
    long untilMillis() {
        return untilMillis;
    }

    /// @param millis as in [#untilMillis()]
    void setUntil(long millis) {
        untilMillis = millis;
    }

    /// Follows new deliveries again, and no longer loads the earlier ones.
    void showNewest() {
        untilMillis = 0;
        marks = OrderView.MARKS_DEFAULT;
        askAgain();
    }

    /// Loads more deliveries, unless the record has none, the limit is reached or the last request is unanswered.
    void maybeLoadEarlier() {
        boolean hasMore = state().best().map(Snapshot::view).stream()
                .flatMap(view -> view.lanes().stream())
                .anyMatch(lane -> lane.earlier() > 0 && lane.marks().size() >= marks);
        if (hasMore && marks < OrderView.MARKS_MAX) {
            marks = Math.min(OrderView.MARKS_MAX, marks * MARKS_GROWTH);
            askAgain();
        }
    }

    void setNeedsKeys(boolean isNeeded) {
        needsKeys = isNeeded;
        if (isNeeded) {
            askAgain();
        }
    }

    void selectKeyField(String field) {
        keys = keys.withField(field);
        askAgain();
    }

    String keyField() {
        return keys.effectiveField();
    }

    List<String> keyFields() {
        return keys.choices();
    }

    @Override
    protected BackgroundTask.Work<Snapshot> request() {
        ConsoleLink cluster = link.get();
        String wanted = group;
        int limit = marks;
        long until = untilMillis;
        boolean loadsKeys = needsKeys;
        MessageKeys known = keys;
        return _ -> {
            Optional<String> name = wanted.isEmpty()
                    ? cluster.stationNow(station).groups().stream()
                            .map(StationView.Group::name)
                            .findFirst()
                    : Optional.of(wanted);
            if (name.isEmpty()) {
                return new Snapshot("", null, known);
            }
            MessageKeys loaded = loadsKeys ? known.load(cluster, station) : known;
            OrderView view = cluster.order(station, name.get(), limit, until, loadsKeys ? loaded.effectiveField() : "");
            return new Snapshot(name.get(), view, loaded);
        };
    }

    @Override
    protected Snapshot received(Snapshot answer) {
        group = answer.group();
        // The user may have selected another field since the request.
        if (keys.field().isEmpty() || keys.field().equals(answer.keys().field())) {
            keys = answer.keys();
        }
        // The lanes begin with the key that the group is ordered by.
        String current = Optional.ofNullable(answer.view())
                .map(OrderView::keyGuarantee)
                .map(KeyGuarantee::orderBy)
                .orElse("");
        if (!current.isEmpty() && !current.equals(orderedBy)) {
            keys = keys.withField(current);
        }
        orderedBy = current;
        return answer;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Snapshot value) {
        return value.view() == null ? ViewState.Reason.NONE_EXIST : null;
    }
}
