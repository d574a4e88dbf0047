package dev.stationmaster.metadata;

import dev.stationmaster.metadata.memory.MemoryStores;
import dev.stationmaster.metadata.postgres.PostgresStores;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import java.util.List;
import java.util.Optional;

/// All stores of the metadata. Thread-safe. Every call may block on the database, so never call it on an event loop or
/// a
/// group loop; every call may throw [MetadataException].
public interface MetadataStores extends AutoCloseable {
    UserStore users();

    ProducerStore producers();

    ConsumerStore consumers();

    StationStore stations();

    DeadLetterStore deadLetters();

    SchemaStore schemas();

    TagStore tags();

    AuditStore audit();

    JobStore jobs();

    UndoStore undos();

    SettingsStore settings();

    /// Forgets everything about a station: its row, clients, dead letters and tags; clears it as dead-letter station of
    /// others. What was done to it stays in the audit log, but a new station of that name does not show it. One
    /// transaction.
    void removeStation(String station);

    /// Whether the database answers and has the schema that this version needs.
    MetadataStatus status();

    /// As [#status()], and whether the database refuses this process's statements. It writes nothing,
    /// and returns a failure instead of throwing it.
    default DatabaseHealth health() {
        return new DatabaseHealth(status(), Optional.empty());
    }

    /// Why the database has refused statements of this process, for as long as that lasts. Never blocks.
    default Optional<DatabaseFault> observedFault() {
        return Optional.empty();
    }

    /// What should be changed about a database that works.
    default List<DatabaseFault> warnings() {
        return List.of();
    }

    /// A value that is cheap to read and differs after any write by any process; empty if the store cannot tell. It may
    /// also differ without one. Read it before the data that it stands for. After it has found the database
    /// unavailable, other calls fail without waiting for as long as it is repeated and fails.
    default Optional<String> changeToken() {
        return Optional.empty();
    }

    @Override
    void close();

    /// Stores in PostgreSQL. Returns at once, also when the database is away; it is connected to when first used.
    static MetadataStores open(MetadataConfig config) {
        return new PostgresStores(config);
    }

    /// As [#open(MetadataConfig)], but calls wait while the supervisor is still starting the database.
    static MetadataStores openAfter(DatabaseStartup startup, MetadataConfig config) {
        return new PostgresStores(config, startup::await);
    }

    /// The same for a start, which cannot go on without them: connects now, and waits for a slow server much longer
    /// than a client's request may.
    ///
    /// @throws MetadataException when the server refuses, or does not answer
    static MetadataStores connect(MetadataConfig config) {
        return PostgresStores.connected(config);
    }

    /// Brings the database to the schema of this version. The supervisor does this, or else each gateway and each new
    /// node; all others only look at [#status()]. Does nothing where nothing is missing.
    ///
    /// @throws MetadataException also if the database is new and its encoding is not UTF-8
    static void migrate(MetadataConfig config) {
        Migrations.run(config);
    }

    /// Migrates an empty database that replaces a lost one, so that its users and schemas supersede the nodes' copies.
    static void migrateReplacement(MetadataConfig config) {
        Migrations.run(config);
        Migrations.advanceVersions(config);
    }

    /// Stores that forget everything at the end of the process, for tests and tools.
    static MetadataStores inMemory() {
        return new MemoryStores();
    }
}
