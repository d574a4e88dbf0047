package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import java.nio.file.Path;
import java.util.Optional;

/// Opens the embedded database of a data directory, with the bundled programs or with those that the user names.
final class BundledDatabase {
    private static final String PROGRAMS_VARIABLE = "STATIONMASTER_POSTGRES_BIN";

    private BundledDatabase() {}

    /// @param config names where the bundled programs are extracted
    /// @param template of a disposable database
    /// @throws ClusterException if the user's programs are unusable
    static EmbeddedDatabase open(EmbeddedDatabase.Config config, Optional<Path> template) {
        return installedPrograms()
                .map(programs -> EmbeddedDatabase.ofInstalled(new EmbeddedDatabase.Config(
                        config.dataDirectory(),
                        programs,
                        config.port(),
                        config.password(),
                        config.logFile(),
                        config.isDisposable())))
                .or(() -> template.map(file -> EmbeddedDatabase.of(config, file)))
                .orElseGet(() -> EmbeddedDatabase.of(config));
    }

    private static Optional<Path> installedPrograms() {
        try {
            return Variables.path(Variables.all(), PROGRAMS_VARIABLE).map(EmbeddedDatabase::findInstalled);
        } catch (InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        } catch (EmbeddedDatabaseException unusable) {
            throw ClusterException.failed(
                    unusable.code(),
                    "Invalid " + PROGRAMS_VARIABLE + ": " + unusable.getMessage()
                            + ". Unset the variable to use the bundled programs");
        }
    }
}
