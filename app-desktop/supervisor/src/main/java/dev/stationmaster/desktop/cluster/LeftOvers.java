package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.EmbeddedDatabase;
import java.util.ArrayList;
import java.util.List;

/// The processes that a killed supervisor has left running.
final class LeftOvers {
    private LeftOvers() {}

    /// Ends them. The caller must hold the [DataLock].
    ///
    /// @return their names
    static List<String> end(DataDirectory data, Programs programs) {
        // The database first: it does not end by itself, and would be killed with what hangs.
        List<String> left = new ArrayList<>();
        EmbeddedDatabase.Config database = new EmbeddedDatabase.Config(
                data.postgres(),
                programs.postgresPrograms().orElse(data.postgresPrograms()),
                1,
                "unused",
                data.log(Database.NAME));
        if (EmbeddedDatabase.endLeftOver(database)) {
            left.add(Database.NAME);
        }
        if (SupervisorFile.read(data).filter(file -> file.isCopiedTo(data)).isPresent()) {
            data.pidsFile().toFile().delete();
        } else {
            left.addAll(new Processes(data).endLeftOvers());
        }
        return left;
    }
}
