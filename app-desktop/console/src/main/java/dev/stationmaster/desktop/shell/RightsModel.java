package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.Rights;
import java.time.Clock;

/// What the user may do, which somebody else may change while the console is open.
final class RightsModel extends LiveModel<Rights> {
    private final Session session;

    RightsModel(Session session, TaskRunner runner) {
        super(runner, Clock.systemUTC());
        this.session = session;
    }

    @Override
    protected BackgroundTask.Work<Rights> request() {
        ConsoleLink link = session.link();
        return progress -> link.rights();
    }

    @Override
    protected Rights received(Rights answer) {
        session.rightsProperty().set(answer);
        return answer;
    }
}
