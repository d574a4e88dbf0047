package dev.stationmaster.desktop.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {
    @Test
    void whatIsCancelledBeforeItsTurnIsNotBegun() {
        DirectTaskRunner runner = new DirectTaskRunner();
        List<String> done = new ArrayList<>();
        BackgroundTask<Boolean> task =
                BackgroundTask.quiet("task", progress -> done.add("work")).onFinished(() -> done.add("finished"));
        runner.hold();
        runner.run(task);
        task.cancel();
        runner.release();
        assertThat(done).containsExactly("finished");
    }
}
