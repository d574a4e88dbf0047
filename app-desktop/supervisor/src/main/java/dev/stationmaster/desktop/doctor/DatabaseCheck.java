package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.MetadataStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Checks the metadata database of a local cluster.
///
/// @param restart the commands that start or restart the cluster
record DatabaseCheck(DataInspection inspection, Optional<SupervisorStatus> status, List<List<String>> restart) {
    Finding run() {
        if (inspection.hasExternalDatabase()) {
            return checkRunning(Remedy.manual(
                    "Start the external PostgreSQL server, and check its address and credentials. The cluster reconnects by itself.",
                    List.of()));
        }
        if (!inspection.data().hasDatabase()) {
            return inspection.data().hasRun()
                    ? Check.DATABASE.failed(
                            "The database files are missing from " + inspection.postgres() + ".",
                            Remedy.manual(
                                    "Put the directory back, then start the cluster. If it is lost, `stationmaster database init` creates an empty database, without users, schemas and dead letters.",
                                    restart))
                    : Check.DATABASE.unknown("The database has not been created yet.");
        }
        if (status.isEmpty()) {
            return Check.DATABASE.ok("The database files exist; PostgreSQL is not running.");
        }
        String state = status.get().postgres().state();
        if (state.equals("down")) {
            return Check.DATABASE.failed(
                    "PostgreSQL is running, but is not responding.",
                    Remedy.manual("If it stays unavailable, restart the cluster.", restart));
        }
        if (!state.equals("healthy")) {
            return Check.DATABASE.failed(
                    "PostgreSQL is " + state + ".",
                    Remedy.manual(
                            "The supervisor starts it automatically. If it exits again, its log has the cause.",
                            List.of(List.of("logs", "--process", "postgres"))));
        }
        return checkRunning(Remedy.manual("If it stays unavailable, restart the cluster.", restart));
    }

    private Finding checkRunning(Remedy ifUnavailable) {
        MetadataStatus database = inspection.databaseStatus();
        List<String> reports = database instanceof MetadataStatus.Ready
                ? inspection.olderDatabaseReports(Instant.now().minus(Duration.ofDays(1)))
                : List.of();
        return reports.isEmpty()
                ? evaluate(database, ifUnavailable)
                : Check.DATABASE.warning(
                        String.join(" ", reports),
                        Remedy.manual(
                                "Repeat the changes that were made after the database was copied. This warning ends within a day.",
                                List.of()));
    }

    Finding evaluate(MetadataStatus database, Remedy ifUnavailable) {
        return switch (database) {
            case MetadataStatus.Ready(int version) ->
                Check.DATABASE.ok("PostgreSQL responds, with schema version " + version + ".");
            case MetadataStatus.Unavailable(String reason) ->
                Check.DATABASE.failed(LocalDoctor.sentence("PostgreSQL is unavailable: " + reason), ifUnavailable);
            case MetadataStatus.WrongSchema schema
            when schema.found() == 0 && inspection.data().hasRun() ->
                Check.DATABASE.failed(
                        "The database is empty, although the cluster has run.",
                        Remedy.manual("Restore it; see \"A missing database\" in the manual.", List.of()));
            case MetadataStatus.WrongSchema(int found, int needed) -> {
                String text = "The database has schema version " + found + ", but this release uses " + needed + ".";
                yield found > needed
                        ? Check.DATABASE.failed(
                                text, Remedy.manual("Install the newer release that wrote it.", List.of()))
                        : Check.DATABASE.warning(text, Remedy.manual("The next start upgrades the schema.", restart));
            }
        };
    }
}
