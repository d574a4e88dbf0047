package dev.stationmaster.desktop.feature.doctor;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.link.TroubleshootingLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClusterView;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// The doctor's findings, the most severe first. The checks probe ports and the database, so they run on demand
/// and when a node changes its state.
public final class DoctorModel extends LiveModel<List<Finding>> {
    private final TroubleshootingLink link;
    private boolean isCollecting;
    private List<String> nodeStates = List.of();

    public DoctorModel(TroubleshootingLink link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    @Override
    protected BackgroundTask.Work<List<Finding>> request() {
        return _ -> link.check().stream()
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    /// Repeats the checks if a node's state differs from that in the previous view.
    public void onCluster(ClusterView view) {
        List<String> states = view.nodes().stream().map(ClusterView.Node::state).toList();
        boolean hasChanged = !nodeStates.isEmpty() && !nodeStates.equals(states);
        nodeStates = states;
        if (hasChanged) {
            askAgain();
        }
    }

    void fix(Check check, Consumer<Exception> onFailure) {
        once(
                "fix " + check.id(),
                _ -> {
                    link.fix(check);
                    return check;
                },
                _ -> {},
                onFailure);
    }

    void collectDiagnostics(Consumer<DiagnosticsBundle> onCollected, Consumer<Exception> onFailure) {
        if (!isCollecting) {
            isCollecting = true;
            runner().run(BackgroundTask.shown(t("diagnostics.collecting"), _ -> link.diagnostics())
                    .onSuccess(onCollected)
                    .onFailure(onFailure)
                    .onFinished(() -> isCollecting = false));
        }
    }

    String diagnosticsFileName() {
        return DiagnosticsBundle.fileName(clock().instant());
    }
}
