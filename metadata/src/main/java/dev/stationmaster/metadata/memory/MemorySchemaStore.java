package dev.stationmaster.metadata.memory;

import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Schemas by name, in the order of their making.
final class MemorySchemaStore implements SchemaStore {
    private final Map<String, Schema> schemas = new LinkedHashMap<>();
    private final SkippedVersions skipped = new SkippedVersions();
    private int lastId;
    private long changes = 1;

    @Override
    public synchronized List<Schema> all() {
        return new ArrayList<>(schemas.values()).reversed();
    }

    @Override
    public synchronized Optional<Schema> byName(String name) {
        return Optional.ofNullable(schemas.get(name));
    }

    @Override
    public synchronized Optional<Schema> create(String name, String type, String createdBy, Content first) {
        if (schemas.containsKey(name)) {
            return Optional.empty();
        }
        SchemaVersion version = version(1, true, createdBy, first);
        Schema schema =
                new Schema(++lastId, name, type, Schema.NO_RULE, createdBy, version.createdAt(), List.of(version));
        schemas.put(name, schema);
        changes++;
        return Optional.of(schema);
    }

    @Override
    public synchronized boolean restore(Schema schema) {
        List<SchemaVersion> versions = new ArrayList<>();
        for (SchemaVersion version : schema.versions().reversed()) {
            versions.addFirst(new SchemaVersion(
                    ++lastId,
                    version.number(),
                    version.active(),
                    version.content(),
                    version.messageStructName(),
                    version.descriptor(),
                    version.createdBy(),
                    version.createdAt()));
        }
        Schema restored = new Schema(
                ++lastId,
                schema.name(),
                schema.type(),
                schema.rule(),
                schema.createdBy(),
                schema.createdAt(),
                versions);
        changes++;
        return schemas.putIfAbsent(schema.name(), restored) == null;
    }

    @Override
    public synchronized Optional<SchemaVersion> addVersion(
            String name, String createdBy, IntFunction<Content> content) {
        return byName(name).map(schema -> {
            int number = schema.versions().getFirst().number() + 1;
            SchemaVersion version = version(number, false, createdBy, content.apply(number));
            List<SchemaVersion> versions = new ArrayList<>(schema.versions());
            versions.addFirst(version);
            schemas.put(name, with(schema, schema.createdBy(), versions));
            return version;
        });
    }

    @Override
    public synchronized boolean setRule(String name, String rule) {
        Optional<Schema> schema = byName(name);
        schema.ifPresent(some -> schemas.put(
                name,
                new Schema(
                        some.id(),
                        some.name(),
                        some.type(),
                        rule,
                        some.createdBy(),
                        some.createdAt(),
                        some.versions())));
        return schema.isPresent();
    }

    @Override
    public synchronized boolean activate(String name, int number) {
        Optional<Schema> schema =
                byName(name).filter(some -> some.versions().stream().anyMatch(version -> version.number() == number));
        schema.ifPresent(some -> schemas.put(
                name,
                with(
                        some,
                        some.createdBy(),
                        some.versions().stream()
                                .map(version -> with(version, version.number() == number, version.createdBy()))
                                .toList())));
        changes += schema.isPresent() ? 1 : 0;
        return schema.isPresent();
    }

    @Override
    public synchronized void pinReferences(int versionId, List<Integer> references) {
        schemas.replaceAll((name, schema) -> with(
                schema,
                schema.createdBy(),
                schema.versions().stream()
                        .map(version -> version.id() == versionId && version.references() == null
                                ? with(version, version.active(), version.createdBy(), references)
                                : version)
                        .toList()));
    }

    @Override
    public synchronized boolean remove(String name) {
        changes++;
        return schemas.remove(name) != null;
    }

    @Override
    public synchronized long version() {
        return changes;
    }

    @Override
    public synchronized boolean hasIssued(long other) {
        return other <= changes && !skipped.contains(other);
    }

    @Override
    public synchronized void advancePast(long other) {
        changes = skipped.advance(changes, other);
    }

    synchronized void renameCreator(String user) {
        schemas.replaceAll((name, schema) -> with(
                schema,
                renamed(schema.createdBy(), user),
                schema.versions().stream()
                        .map(version -> with(version, version.active(), renamed(version.createdBy(), user)))
                        .toList()));
    }

    private static String renamed(String creator, String user) {
        return creator.equals(user) ? user + "(deleted)" : creator;
    }

    private SchemaVersion version(int number, boolean active, String createdBy, Content content) {
        return new SchemaVersion(
                ++lastId,
                number,
                active,
                content.text(),
                content.messageStructName(),
                content.descriptor(),
                createdBy,
                Instant.now(),
                content.references());
    }

    private static SchemaVersion with(SchemaVersion version, boolean active, String createdBy) {
        return with(version, active, createdBy, version.references());
    }

    private static SchemaVersion with(
            SchemaVersion version, boolean active, String createdBy, @Nullable List<Integer> references) {
        return new SchemaVersion(
                version.id(),
                version.number(),
                active,
                version.content(),
                version.messageStructName(),
                version.descriptor(),
                createdBy,
                version.createdAt(),
                references);
    }

    private static Schema with(Schema schema, String createdBy, List<SchemaVersion> versions) {
        return new Schema(
                schema.id(), schema.name(), schema.type(), schema.rule(), createdBy, schema.createdAt(), versions);
    }
}
