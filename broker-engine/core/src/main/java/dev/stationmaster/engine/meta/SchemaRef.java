package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.schema.SchemaCatalog;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The version of a schema that is in force, as the data path knows it: a copy from the metadata. Immutable.
///
/// @param kind `protobuf`, `json`, `graphql` or `avro`
/// @param text as it was written
/// @param message the protobuf message that is sent, `""` for the first and for the other kinds
/// @param references texts of other schemas that this one needs, by name
/// @param revision version of all schemas in the metadata when it was read: of two copies the higher one counts
public record SchemaRef(
        String name,
        String kind,
        int number,
        String text,
        String message,
        Map<String, String> references,
        long revision) {

    public SchemaRef {
        references = Map.copyOf(references);
    }

    /// As the metadata has it now; empty when there is no such schema. May block.
    public static Optional<SchemaRef> read(SchemaStore schemas, String name) {
        // The version is read first: a change in between makes the copy too new for it, and it is read once more.
        long revision = schemas.version();
        return schemas.byName(name)
                .filter(schema -> !schema.versions().isEmpty())
                .map(schema -> {
                    SchemaVersion active =
                            schema.activeVersion().orElse(schema.versions().getFirst());
                    return new SchemaRef(
                            name,
                            schema.type(),
                            active.number(),
                            active.content(),
                            active.messageStructName(),
                            List.of().equals(active.references())
                                    ? Map.of()
                                    : SchemaCatalog.load(schemas)
                                            .text(schema, active)
                                            .references(),
                            revision);
                });
    }

    /// Whether both say the same, whenever they were read.
    boolean isSame(SchemaRef other) {
        return equals(new SchemaRef(
                other.name, other.kind, other.number, other.text, other.message, other.references, revision));
    }
}
