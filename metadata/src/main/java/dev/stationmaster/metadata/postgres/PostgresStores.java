package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.AuditStore;
import dev.stationmaster.metadata.ConsumerStore;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.ProducerStore;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.StationStore;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.metadata.UndoStore;
import dev.stationmaster.metadata.UserStore;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import java.util.List;
import java.util.Optional;

/// All stores over one pool. Thread-safe.
public final class PostgresStores implements MetadataStores {
    private final Database database;

    public PostgresStores(MetadataConfig config) {
        this(new Database(config));
    }

    /// @param beforeCall runs before each call takes a connection, and may block
    public PostgresStores(MetadataConfig config, Runnable beforeCall) {
        this(new Database(config, beforeCall));
    }

    private PostgresStores(Database database) {
        this.database = database;
    }

    public static PostgresStores connected(MetadataConfig config) {
        return new PostgresStores(Database.connected(config));
    }

    @Override
    public UserStore users() {
        return new PostgresUserStore(database);
    }

    @Override
    public ProducerStore producers() {
        return new PostgresProducerStore(database);
    }

    @Override
    public ConsumerStore consumers() {
        return new PostgresConsumerStore(database);
    }

    @Override
    public StationStore stations() {
        return new PostgresStationStore(database);
    }

    @Override
    public DeadLetterStore deadLetters() {
        return new PostgresDeadLetterStore(database);
    }

    @Override
    public SchemaStore schemas() {
        return new PostgresSchemaStore(database);
    }

    @Override
    public TagStore tags() {
        return new PostgresTagStore(database);
    }

    @Override
    public AuditStore audit() {
        return new PostgresAuditStore(database);
    }

    @Override
    public JobStore jobs() {
        return new PostgresJobStore(database);
    }

    @Override
    public UndoStore undos() {
        return new PostgresUndoStore(database);
    }

    @Override
    public SettingsStore settings() {
        return new PostgresSettingsStore(database);
    }

    @Override
    public void removeStation(String station) {
        List<String> statements = List.of(
                "delete from producers where station = :station",
                "delete from consumers where station = :station",
                "delete from dead_letters where station = :station",
                "delete from tag_links where kind = 'station' and entity = :station",
                "update audit_logs set station = '' where station = :station",
                "update stations set dls_station = '' where dls_station = :station",
                "delete from stations where name = :station");
        database.run(handle -> {
            for (String sql : statements) {
                handle.createUpdate(sql).bind("station", station).execute();
            }
        });
    }

    @Override
    public MetadataStatus status() {
        try {
            int found = schemaVersion();
            Optional<DatabaseFault> hiding = found == 0
                    ? database.faults().check().filter(fault -> fault.cause() == DatabaseFault.Cause.MISSING_RIGHT)
                    : Optional.empty();
            if (hiding.isPresent()) {
                return new MetadataStatus.Unavailable(hiding.get().describe());
            }
            return found == Migrations.VERSION
                    ? new MetadataStatus.Ready(found)
                    : new MetadataStatus.WrongSchema(found, Migrations.VERSION);
        } catch (MetadataException cause) {
            return new MetadataStatus.Unavailable(String.valueOf(cause.getMessage()));
        }
    }

    @Override
    public DatabaseHealth health() {
        try {
            Optional<DatabaseFault> fault = database.faults().check();
            return new DatabaseHealth(status(), fault);
        } catch (MetadataException cause) {
            return new DatabaseHealth(
                    new MetadataStatus.Unavailable(String.valueOf(cause.getMessage())), Optional.empty());
        }
    }

    @Override
    public Optional<DatabaseFault> observedFault() {
        return database.faults().observed();
    }

    @Override
    public List<DatabaseFault> warnings() {
        return database.inspect(Catalog::warnings);
    }

    /// The server's snapshot changes whenever a transaction that wrote has ended. Unlike `LISTEN`, this works behind a
    /// pooler. The start time tells a restored database from the original.
    @Override
    public Optional<String> changeToken() {
        return database.poll("select concat(txid_current_snapshot(), ' ', pg_postmaster_start_time())");
    }

    @Override
    public void close() {
        database.close();
    }

    /// 0 where nothing was ever migrated.
    private int schemaVersion() {
        String latest = "select max(version::int) from " + Migrations.HISTORY + " where success";
        return database.scalar("select to_regclass('" + Migrations.HISTORY + "')")
                .flatMap(_ -> database.scalar(latest))
                .map(Integer::parseInt)
                .orElse(0);
    }
}
