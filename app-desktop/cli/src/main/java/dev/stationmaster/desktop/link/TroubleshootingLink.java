package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Logs, checks and diagnostics of one cluster. All calls but [#logs] and [#logDirectory] block.
public interface TroubleshootingLink {
    LogFeed logs(LogFilter filter);

    /// Empty for a remote cluster, whose API offers only recent records of the nodes and the gateway.
    Optional<Path> logDirectory();

    /// One finding for each [Check].
    List<Finding> check();

    /// Applies the automatic remedy of a check.
    void fix(Check check) throws IOException;

    DiagnosticsBundle diagnostics() throws IOException;
}
