package dev.stationmaster.desktop.feature.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillRunner;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.PreviewDrills;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DrillsModelTest implements DrillRunner {
    private static final DrillPlan PLAN = new DrillPlan(Fault.KILL_LEADER, 3, 10, List.of());

    private final List<DrillReport> saved = new ArrayList<>();
    private final List<Object> outcomes = new ArrayList<>();
    private final DrillsModel model =
            new DrillsModel(PreviewLink::new, () -> Optional.of(this), new DirectTaskRunner(), Clock.systemUTC());
    private Consumer<Observer> during = _ -> {};

    @Override
    public DrillReport run(DrillPlan plan, Observer observer) {
        during.accept(observer);
        saved.addFirst(PreviewDrills.report(0));
        return saved.getFirst();
    }

    @Override
    public List<DrillReport> history() {
        return List.copyOf(saved);
    }

    @Test
    void undoReachesTheRunningDrillAndItsReportIsShownAndListed() {
        model.refresh();
        assertThat(model.state()).isInstanceOf(ViewState.Empty.class);
        during = observer -> {
            outcomes.add(observer.isUndoRequested());
            model.undo();
            outcomes.add(observer.isUndoRequested());
        };
        model.start(PLAN, outcomes::add, outcomes::add);
        assertThat(outcomes).containsExactly(false, true, saved.getFirst());
        assertThat(model.shownProperty().get()).contains(saved.getFirst());
        assertThat(model.state().best().orElseThrow().reports()).isEqualTo(saved);
    }

    @Test
    void aRefusedDrillIsReportedAndLeavesTheModelIdle() {
        ClusterException refusal = ClusterException.failed("SM-DRILL", "another drill is in progress");
        during = _ -> {
            throw refusal;
        };
        model.start(PLAN, outcomes::add, outcomes::add);
        assertThat(outcomes).containsExactly(refusal);
        assertThat(model.runningProperty().get()).isFalse();
        assertThat(model.state()).isInstanceOf(ViewState.Empty.class);
    }
}
