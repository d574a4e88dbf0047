package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.ClusterViews;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ShellModelTest {
    @Test
    void nodesAreCountedOnlyFromACurrentReading() {
        assertThat(trouble("unknown", "unknown", "unknown", "unknown")).isEqualTo("unknown");
        assertThat(trouble("degraded", "unknown")).isEqualTo("2 of 3 nodes responding");
        assertThat(trouble("degraded", "killed")).isEqualTo("2 of 3 nodes");
        assertThat(trouble("degraded", "degraded")).isEqualTo("degraded");
    }

    private static String trouble(String cluster, String... nodes) {
        return ShellModel.trouble(new ViewState.Fresh<>(ClusterViews.inState(cluster, nodes), Instant.EPOCH));
    }

    @Test
    void partitionsComeAsSoonAsAScreenNeedsThemAlsoWhileABriefAnswerIsAwaited() {
        Session session = new Session();
        session.connect(new PreviewLink());
        DirectTaskRunner runner = new DirectTaskRunner();
        ShellModel model = new ShellModel(session, runner, Clock.systemUTC());
        model.needsWhole(false);
        model.refresh();
        assertThat(model.state().best().orElseThrow().nodes()).isNotEmpty();
        assertThat(model.state().best().orElseThrow().partitions()).isEmpty();

        runner.hold();
        model.refresh();
        model.needsWhole(true);
        runner.release();

        assertThat(model.state().best().orElseThrow().partitions()).isNotEmpty();
    }
}
