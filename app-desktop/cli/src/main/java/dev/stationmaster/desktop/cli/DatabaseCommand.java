package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.OfflineDatabase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "database", mixinStandardHelpOptions = true, description = "Maintain the embedded PostgreSQL.")
final class DatabaseCommand extends CommandGroup {
    private record Result(boolean ok, String file) {}

    @Command(
            name = "dump",
            mixinStandardHelpOptions = true,
            description = "Prepare a stopped cluster for a release with a new major version of PostgreSQL.")
    int dump(@Mixin Common common) {
        String file = OfflineDatabase.dump(common.data()).toString();
        common.report(
                new Result(true, file),
                "Wrote " + file + ". Install the new release before you start the cluster again.");
        return 0;
    }

    @Command(
            name = "init",
            mixinStandardHelpOptions = true,
            description = "Create an empty database for a stopped cluster whose database files are lost.")
    int init(@Mixin Common common) {
        String directory = OfflineDatabase.init(common.data()).toString();
        common.report(
                new Result(true, directory),
                "Created an empty database in " + directory
                        + ". Start the cluster, then create its users and schemas again.");
        return 0;
    }
}
