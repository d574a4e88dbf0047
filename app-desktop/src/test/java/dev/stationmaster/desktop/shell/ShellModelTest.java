package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class ShellModelTest {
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
