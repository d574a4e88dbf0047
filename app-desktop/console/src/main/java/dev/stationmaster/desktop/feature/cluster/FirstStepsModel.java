package dev.stationmaster.desktop.feature.cluster;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.desktop.traffic.SampleTraffic;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import dev.stationmaster.gateway.contract.StationsView;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.jspecify.annotations.Nullable;

/// What a newcomer tries first. Each step is done once the local cluster shows that it happened, whoever did it, and
/// stays done.
public final class FirstStepsModel extends LiveModel<Set<FirstStepsModel.Step>> {
    /// In the order in which they are tried.
    public enum Step {
        SEND,
        /// By a client of the user's own; that of the sample traffic does not count.
        RECEIVE,
        FAIL,
        KILL;

        private String key() {
            return "first-steps." + name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String HIDDEN = "first-steps.hidden";
    private static final String YES = "true";
    private static final int STATIONS_MAX = 20;
    private static final long BACK_SECONDS = Duration.ofHours(6).toSeconds();
    private static final Set<String> FALLEN = Set.of("killed", "crashed", "restarting");

    private final Session session;
    private final Preferences preferences;
    private final ObservableSet<Step> done = FXCollections.observableSet(EnumSet.noneOf(Step.class));
    private final BooleanProperty hidden = new SimpleBooleanProperty(this, "hidden");

    /// @param picture the shell's own, which is refreshed on every screen
    public FirstStepsModel(
            Session session, LiveModel<ClusterView> picture, Preferences preferences, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.session = session;
        this.preferences = preferences;
        for (Step step : Step.values()) {
            if (preferences.get(step.key(), "").equals(YES)) {
                done.add(step);
            }
        }
        hidden.set(preferences.get(HIDDEN, "").equals(YES) || isDone());
        picture.stateProperty().subscribe(state -> state.best().ifPresent(this::look));
        stateProperty().subscribe(state -> state.best().ifPresent(steps -> steps.forEach(this::tick)));
    }

    public ObservableSet<Step> done() {
        return done;
    }

    /// Hidden once by the user, or all done when the console was opened.
    public BooleanProperty hiddenProperty() {
        return hidden;
    }

    public void hide() {
        hidden.set(true);
        preferences.put(HIDDEN, YES);
    }

    public boolean isDone() {
        return done.size() == Step.values().length;
    }

    /// Whether the picture of the cluster is not enough to see the steps that are left.
    boolean hasToAsk() {
        return !hidden.get() && session.local() && !(done.contains(Step.SEND) && done.contains(Step.RECEIVE));
    }

    @Override
    protected BackgroundTask.Work<Set<Step>> request() {
        ConsoleLink cluster = session.link();
        return progress -> {
            List<StationsView.Row> own = cluster.stations().stations().stream()
                    .filter(row -> !SampleTraffic.STATIONS.contains(row.name()))
                    .toList();
            Set<Step> seen = EnumSet.noneOf(Step.class);
            if (own.stream().anyMatch(row -> isPositive(row.messages()))) {
                seen.add(Step.SEND);
            }
            if (own.stream()
                    .filter(row -> isPositive(row.groups()))
                    .limit(STATIONS_MAX)
                    .anyMatch(row -> isPositive(row.outPerSecond())
                            || hasDelivered(cluster.history(row.name(), BACK_SECONDS)))) {
                seen.add(Step.RECEIVE);
            }
            return seen;
        };
    }

    private static boolean hasDelivered(StationHistoryView history) {
        return history.out().stream().filter(Objects::nonNull).anyMatch(rate -> rate > 0);
    }

    private static boolean isPositive(@Nullable Number number) {
        return number != null && number.doubleValue() > 0;
    }

    private void look(ClusterView view) {
        if (!session.local()) {
            return;
        }
        if (isPositive(view.totals().deadLetters())) {
            tick(Step.FAIL);
        }
        if (view.nodes().stream().anyMatch(node -> FALLEN.contains(node.state()))) {
            tick(Step.KILL);
        }
    }

    private void tick(Step step) {
        if (done.add(step)) {
            preferences.put(step.key(), YES);
        }
    }
}
