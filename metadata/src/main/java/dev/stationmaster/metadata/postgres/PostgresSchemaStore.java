package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/// Tables `schemas`, `schema_versions` and `schema_references`.
final class PostgresSchemaStore implements SchemaStore {
    private static final VersionCounter VERSION = new VersionCounter("schemas");

    private final Database database;

    PostgresSchemaStore(Database database) {
        this.database = database;
    }

    @Override
    public List<Schema> all() {
        return atOneMoment("");
    }

    @Override
    public Optional<Schema> byName(String name) {
        return name.isEmpty() ? Optional.empty() : atOneMoment(name).stream().findFirst();
    }

    /// Versions and schemas are read one after the other; a schema that is made in between would come without any.
    private List<Schema> atOneMoment(String name) {
        return database.call(handle -> {
            handle.execute("set transaction isolation level repeatable read");
            return read(handle, name);
        });
    }

    @Override
    public Optional<Schema> create(String name, String type, String createdBy, Content first) {
        return database.call(handle -> {
            Optional<Integer> id = handle.createQuery("""
                            insert into schemas (name, type, created_by, created_at)
                            values (:name, :type, :createdBy, now()) on conflict (name) do nothing returning id""")
                    .bind("name", name)
                    .bind("type", type)
                    .bind("createdBy", createdBy)
                    .mapTo(Integer.class)
                    .findOne();
            id.ifPresent(value -> {
                insert(handle, value, 1, true, createdBy, first);
                raiseVersion(handle);
            });
            return id.flatMap(value -> read(handle, name).stream().findFirst());
        });
    }

    @Override
    public boolean restore(Schema schema) {
        return database.call(handle -> {
            Optional<Integer> id = handle.createQuery("""
                    insert into schemas (name, type, rule, created_by, created_at)
                    values (:name, :type, :rule, :createdBy, :createdAt) on conflict (name) do nothing returning id""")
                    .bind("name", schema.name())
                    .bind("type", schema.type())
                    .bind("rule", schema.rule())
                    .bind("createdBy", schema.createdBy())
                    .bind("createdAt", schema.createdAt())
                    .mapTo(Integer.class)
                    .findOne();
            id.ifPresent(value -> {
                schema.versions().reversed().forEach(version -> restore(handle, value, version));
                raiseVersion(handle);
            });
            return id.isPresent();
        });
    }

    private static void restore(Handle handle, int schemaId, SchemaVersion version) {
        Content content = new Content(version.content(), version.messageStructName(), version.descriptor());
        SchemaVersion stored =
                insert(handle, schemaId, version.number(), version.active(), version.createdBy(), content);
        handle.createUpdate("update schema_versions set created_at = :createdAt where id = :id")
                .bind("createdAt", version.createdAt())
                .bind("id", stored.id())
                .execute();
    }

    @Override
    public Optional<SchemaVersion> addVersion(String name, String createdBy, IntFunction<Content> content) {
        return database.call(handle -> {
            // Locks the schema's row, so that two new versions get two numbers.
            Optional<Integer> id = handle.createQuery("select id from schemas where name = :name for update")
                    .bind("name", name)
                    .mapTo(Integer.class)
                    .findOne();
            return id.map(value -> {
                int number = handle.createQuery(
                                "select coalesce(max(number), 0) + 1 from schema_versions where schema_id = :id")
                        .bind("id", value)
                        .mapTo(Integer.class)
                        .one();
                return insert(handle, value, number, false, createdBy, content.apply(number));
            });
        });
    }

    @Override
    public boolean setRule(String name, String rule) {
        return database.call(handle -> handle.createUpdate("update schemas set rule = :rule where name = :name")
                        .bind("rule", rule)
                        .bind("name", name)
                        .execute()
                > 0);
    }

    @Override
    public boolean activate(String name, int number) {
        return database.call(handle -> {
            Optional<Integer> version = handle.createQuery("""
                            select v.id from schema_versions v join schemas s on s.id = v.schema_id
                            where s.name = :name and v.number = :number for update of s""")
                    .bind("name", name)
                    .bind("number", number)
                    .mapTo(Integer.class)
                    .findOne();
            version.ifPresent(id -> {
                handle.createUpdate("""
                                update schema_versions set is_active = false where is_active
                                    and schema_id = (select schema_id from schema_versions where id = :id)""").bind("id", id).execute();
                handle.createUpdate("update schema_versions set is_active = true where id = :id")
                        .bind("id", id)
                        .execute();
                raiseVersion(handle);
            });
            return version.isPresent();
        });
    }

    @Override
    public void pinReferences(int versionId, List<Integer> references) {
        database.call(handle -> pin(handle, versionId, references));
    }

    private static int pin(Handle handle, int versionId, List<Integer> references) {
        return handle.createUpdate("""
                        insert into schema_references (version_id, referenced_ids)
                        select id, :references from schema_versions where id = :id on conflict do nothing""")
                .bind("id", versionId)
                .bindArray("references", Integer.class, references)
                .execute();
    }

    @Override
    public boolean remove(String name) {
        return database.call(handle -> {
            handle.createUpdate("delete from tag_links where kind = 'schema' and entity = :name")
                    .bind("name", name)
                    .execute();
            int removed = handle.createUpdate("delete from schemas where name = :name")
                    .bind("name", name)
                    .execute();
            // Last, as in every change: two that lock in different orders would wait for each other.
            raiseVersion(handle);
            return removed > 0;
        });
    }

    @Override
    public long version() {
        // While another process brings the database up to date there may be none yet.
        return database.scalar("select version from versions where name = 'schemas'")
                .map(Long::parseLong)
                .orElse(0L);
    }

    @Override
    public boolean hasIssued(long version) {
        return database.call(handle -> VERSION.hasIssued(handle, version));
    }

    @Override
    public void advancePast(long version) {
        database.run(handle -> VERSION.advancePast(handle, version));
    }

    private static void raiseVersion(Handle handle) {
        VERSION.raise(handle);
    }

    private static SchemaVersion insert(
            Handle handle, int schemaId, int number, boolean active, String createdBy, Content content) {
        List<Integer> references = content.references();
        SchemaVersion version = handle.createQuery("""
                        insert into schema_versions (schema_id, number, is_active, content, msg_struct_name,
                            descriptor, created_by, created_at)
                        values (:schema, :number, :active, :content, :struct, :descriptor, :createdBy, now())
                        returning *""")
                .bind("schema", schemaId)
                .bind("number", number)
                .bind("active", active)
                .bind("content", content.text())
                .bind("struct", content.messageStructName())
                .bind("descriptor", content.descriptor())
                .bind("createdBy", createdBy)
                .map((row, context) -> version(row, references))
                .one();
        if (references != null) {
            pin(handle, version.id(), references);
        }
        return version;
    }

    /// @param name `""` for all
    private static List<Schema> read(Handle handle, String name) {
        Map<Integer, List<SchemaVersion>> versions = new HashMap<>();
        handle.createQuery("""
                        select v.*, r.referenced_ids from schema_versions v join schemas s on s.id = v.schema_id
                        left join schema_references r on r.version_id = v.id
                        where :name = '' or s.name = :name order by v.number desc""")
                .bind("name", name)
                .map((row, context) -> versions.computeIfAbsent(row.getInt("schema_id"), id -> new ArrayList<>())
                        .add(version(row, references(row))))
                .list();
        return handle.createQuery(
                        "select * from schemas where :name = '' or name = :name order by created_at desc, id desc")
                .bind("name", name)
                .map((row, context) -> schema(row, versions))
                .list();
    }

    private static Schema schema(ResultSet row, Map<Integer, List<SchemaVersion>> versions) throws SQLException {
        int id = row.getInt("id");
        Instant createdAt = row.getTimestamp("created_at").toInstant();
        return new Schema(
                id,
                row.getString("name"),
                row.getString("type"),
                row.getString("rule"),
                row.getString("created_by"),
                createdAt,
                versions.getOrDefault(id, List.of()));
    }

    private static @Nullable List<Integer> references(ResultSet row) throws SQLException {
        Array ids = row.getArray("referenced_ids");
        return ids == null ? null : List.of((Integer[]) ids.getArray());
    }

    private static SchemaVersion version(ResultSet row, @Nullable List<Integer> references) throws SQLException {
        return new SchemaVersion(
                row.getInt("id"),
                row.getInt("number"),
                row.getBoolean("is_active"),
                row.getString("content"),
                row.getString("msg_struct_name"),
                row.getBytes("descriptor"),
                row.getString("created_by"),
                row.getTimestamp("created_at").toInstant(),
                references);
    }
}
