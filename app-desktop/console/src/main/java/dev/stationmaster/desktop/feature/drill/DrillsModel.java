package dev.stationmaster.desktop.feature.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillRunner;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClusterView;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The saved drills and the one that this console runs. It outlives the screen, so a drill continues elsewhere.
public final class DrillsModel extends LiveModel<DrillsModel.Data> {
    /// @param reports newest first
    public record Data(ClusterView cluster, List<DrillReport> reports) {}

    private final Supplier<ConsoleLink> link;
    private final Supplier<Optional<DrillRunner>> drills;
    private final ReadOnlyBooleanWrapper running = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<DrillReport>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final AtomicBoolean undoRequested = new AtomicBoolean();

    /// @param drills empty for a remote cluster
    public DrillsModel(
            Supplier<ConsoleLink> link, Supplier<Optional<DrillRunner>> drills, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.drills = drills;
    }

    ReadOnlyBooleanProperty runningProperty() {
        return running.getReadOnlyProperty();
    }

    /// The running drill, or else the selected report.
    ReadOnlyObjectProperty<Optional<DrillReport>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    boolean isAvailable() {
        return drills.get().isPresent();
    }

    void select(DrillReport report) {
        if (!running.get()) {
            shown.set(Optional.of(report));
        }
    }

    void undo() {
        undoRequested.set(true);
    }

    void start(DrillPlan plan, Consumer<DrillReport> onDone, Consumer<Throwable> onFailure) {
        Optional<DrillRunner> local = drills.get();
        if (running.get() || local.isEmpty()) {
            return;
        }
        undoRequested.set(false);
        running.set(true);
        shown.set(Optional.empty());
        republish();
        DrillRunner.Observer observer = new DrillRunner.Observer() {
            @Override
            public void onProgress(DrillReport soFar) {
                runner().later(() -> shown.set(Optional.of(soFar)));
            }

            @Override
            public boolean isUndoRequested() {
                return undoRequested.get();
            }
        };
        runner().run(BackgroundTask.shown(t("drills.task"), _ -> local.get().run(plan, observer))
                .onSuccess(report -> {
                    shown.set(Optional.of(report));
                    onDone.accept(report);
                })
                .onFailure(onFailure)
                .onFinished(() -> {
                    shown.set(shown.get().filter(report -> report.outcome() != null));
                    running.set(false);
                    askAgain();
                }));
    }

    /// While a drill runs, the gateway may not respond, and the strip must not be dimmed for that.
    @Override
    protected BackgroundTask.Work<Data> request() {
        Optional<Data> known = state().best().filter(_ -> running.get());
        ConsoleLink cluster = link.get();
        Optional<DrillRunner> local = drills.get();
        return _ -> known.isPresent()
                ? known.get()
                : new Data(cluster.cluster(), local.isPresent() ? local.get().history() : List.of());
    }

    @Override
    protected Data received(Data answer) {
        if (shown.get().isEmpty()) {
            answer.reports().stream().findFirst().ifPresent(this::select);
        }
        return answer;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Data value) {
        return running.get() || shown.get().isPresent() ? null : ViewState.Reason.NONE_EXIST;
    }
}
