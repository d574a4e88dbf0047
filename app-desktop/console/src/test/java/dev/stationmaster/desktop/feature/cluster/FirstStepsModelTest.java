package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.cluster.FirstStepsModel.Step;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstStepsModelTest {
    @TempDir
    Path folder;

    private final PreviewLink link = new PreviewLink();
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final Session session = new Session();
    private final ShellModel picture = new ShellModel(session, runner, Clock.systemUTC());

    @Test
    void aNewClusterHasTickedNothing() {
        link.isNew = true;
        FirstStepsModel model = opened();
        look(model);
        assertThat(model.done()).isEmpty();
        assertThat(model.hasToAsk()).isTrue();
    }

    @Test
    void stepsAreTickedByWhatHappenedAndStayTicked() {
        FirstStepsModel model = opened();
        look(model);
        assertThat(model.done()).containsExactlyInAnyOrder(Step.SEND, Step.RECEIVE, Step.FAIL);
        assertThat(model.hasToAsk()).isFalse();
        link.isNew = true;
        FirstStepsModel next = opened();
        look(next);
        assertThat(next.done()).hasSize(3);
        assertThat(next.hiddenProperty().get()).isFalse();
    }

    @Test
    void whenAllIsDoneItIsSeenUntilTheConsoleIsOpenedAgain() {
        FirstStepsModel model = opened();
        link.wounded = true;
        look(model);
        assertThat(model.done()).hasSize(4);
        assertThat(model.hiddenProperty().get()).isFalse();
        assertThat(opened().hiddenProperty().get()).isTrue();
    }

    @Test
    void whatWasHiddenStaysHidden() {
        link.isNew = true;
        opened().hide();
        FirstStepsModel next = opened();
        assertThat(next.hiddenProperty().get()).isTrue();
        assertThat(next.hasToAsk()).isFalse();
    }

    /// Another console on the same preferences.
    private FirstStepsModel opened() {
        session.connect(link);
        return new FirstStepsModel(
                session, picture, Preferences.read(folder.resolve("preferences")), runner, Clock.systemUTC());
    }

    private void look(FirstStepsModel model) {
        picture.refresh();
        model.refresh();
    }
}
