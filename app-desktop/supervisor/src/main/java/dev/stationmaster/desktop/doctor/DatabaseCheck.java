package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks the metadata database of a local cluster.
///
/// @param restart the commands that start or restart the cluster
record DatabaseCheck(DataInspection inspection, Optional<SupervisorStatus> status, List<List<String>> restart) {
    /// @param problems returns the gateway's list, which has the failures that only a node sees
    Finding run(Supplier<Optional<AttentionView>> problems) throws IOException {
        if (inspection.hasExternalDatabase()) {
            return checkRunning(
                    problems,
                    Remedy.manual(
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
            return StoppedDatabase.unwritable(inspection.postgres())
                    .orElse(Check.DATABASE.ok("The database files exist; PostgreSQL is not running."));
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
        return checkRunning(problems, Remedy.manual("If it stays unavailable, restart the cluster.", restart));
    }

    private Finding checkRunning(Supplier<Optional<AttentionView>> problems, Remedy ifUnavailable) {
        DatabaseHealth health;
        try {
            health = inspection.databaseHealth();
        } catch (MetadataException refused) {
            return evaluate(new MetadataStatus.Unavailable(String.valueOf(refused.getMessage())), ifUnavailable);
        }
        if (health.fault().isPresent()) {
            DatabaseFault fault = health.fault().get();
            return Check.DATABASE.failed(fault.text(), Remedy.manual(fault.remedy(), List.of()));
        }
        Finding schema = evaluate(health.status(), ifUnavailable);
        if (schema.status() == Finding.Status.FAILED) {
            return schema;
        }
        return status.flatMap(_ -> problems.get())
                .flatMap(DatabaseCheck::unwritable)
                .orElseGet(() -> withWarnings(schema));
    }

    /// The finding for a database that the gateway lists as unwritable.
    static Optional<Finding> unwritable(AttentionView problems) {
        return problems.items().stream()
                .filter(item -> item.kind().equals(AttentionView.DATABASE_UNWRITABLE))
                .findFirst()
                .map(item -> Check.DATABASE.failed(
                        item.text(), Remedy.manual(item.details().remedy(), List.of())));
    }

    private Finding withWarnings(Finding schema) {
        List<String> texts = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        for (DatabaseFault warning : inspection.databaseWarnings()) {
            texts.add(warning.text());
            remedies.add(warning.remedy());
        }
        if (schema.isProblem()) {
            texts.add(schema.text());
            remedies.add(schema.remedy().text());
        } else if (texts.addAll(inspection.olderDatabaseReports(Instant.now().minus(Duration.ofDays(1))))) {
            remedies.add(
                    "Repeat the changes that were made after the database was copied. This warning ends within a day.");
        }
        return texts.isEmpty()
                ? schema
                : Check.DATABASE.warning(
                        String.join(" ", texts),
                        Remedy.manual(
                                String.join(" ", remedies), schema.remedy().commands()));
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
