package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.meta.ActiveSchema;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.SchemaRef;
import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Schemas in force as SDKs are told of them. Those of stations are read from this node's copy, so that clients come
/// and go while the database is away. Thread-safe; may block on the database.
final class SchemaShelf {
    private static final ClientSchema NOTHING = new ClientSchema("", "", new byte[0]);

    private final MetadataStores stores;
    private final Directory directory;

    SchemaShelf(MetadataStores stores, Directory directory) {
        this.stores = stores;
        this.directory = directory;
    }

    /// The object for "no schema", complete.
    static ObjectNode none() {
        return object("", 0, NOTHING, "");
    }

    /// What a station's clients are told of its schema; that of "no schema" when the name is empty or unknown.
    ///
    /// @throws MetadataException when the schema is not copied yet and the database is away
    ObjectNode update(String schema) {
        if (schema.isEmpty()) {
            return none();
        }
        @Nullable ActiveSchema copy = directory.schema(schema);
        return copy == null ? inForce(schema).map(SchemaShelf::object).orElseGet(SchemaShelf::none) : object(copy);
    }

    /// The version that the database has in force, newer than the copy may be.
    ///
    /// @throws MetadataException when the database is away
    Optional<ActiveSchema> inForce(String schema) {
        return SchemaRef.read(stores.schemas(), schema).map(ActiveSchema::new);
    }

    /// That of "no schema" when nobody can read it any more: clients would end with an error that nobody catches.
    static ObjectNode object(ActiveSchema schema) {
        SchemaRef ref = schema.ref();
        return schema.forClients()
                .map(sent -> object(ref.name(), ref.number(), sent, ref.kind()))
                .orElseGet(SchemaShelf::none);
    }

    private static ObjectNode object(String name, int version, ClientSchema schema, String kind) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("schema_name", name);
        json.putObject("active_version")
                .put("version_number", version)
                .put("descriptor", Base64.getEncoder().encodeToString(schema.descriptor()))
                .put("schema_content", schema.text())
                .put("message_struct_name", schema.message());
        return json.put("type", kind);
    }
}
