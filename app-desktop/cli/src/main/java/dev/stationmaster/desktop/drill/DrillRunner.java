package dev.stationmaster.desktop.drill;

import java.io.IOException;
import java.util.List;

/// The drills of one cluster. All calls block.
public interface DrillRunner {
    /// Called on the drill's thread.
    interface Observer {
        void onProgress(DrillReport soFar);

        boolean isUndoRequested();
    }

    /// Runs the drill and saves its report. After an interrupt or a failure, the supervisor undoes the fault.
    DrillReport run(DrillPlan plan, Observer observer) throws InterruptedException, IOException;

    /// The saved reports, newest first.
    List<DrillReport> history() throws IOException;
}
