package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.ActiveSchema;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.SchemaRef;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.schema.SchemaCatalog;
import dev.stationmaster.engine.schema.SchemaDraft;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.station.StationNames;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// `$memphis_schema_creations`, `…_attachments` and `…_detachments`. May block on the database.
final class SchemaRequests {
    private final MetadataStores stores;
    private final SchemaShelf shelf;
    private final Stations stations;
    private final Access access;

    SchemaRequests(MetadataStores stores, SchemaShelf shelf, Stations stations, Access access) {
        this.stores = stores;
        this.shelf = shelf;
        this.stations = stations;
        this.access = access;
    }

    /// Why a new station cannot use a schema, if it cannot.
    Problem checkAttachable(String name) {
        return shelf.inForce(name)
                .map(schema -> schema.schema().isPresent() ? Problem.NONE : unusable(name, schema))
                .orElseGet(() -> Problem.refused("Schema " + name + " does not exist"));
    }

    private static Problem unusable(String name, ActiveSchema schema) {
        return Problem.refused("failed attaching schema " + name + ": " + schema.problem());
    }

    /// Gives brokers the schema of a new station at once, so that it is known with which version that began.
    void copy(String schema) {
        try {
            SchemaRef.read(stores.schemas(), schema).ifPresent(stations::copy);
        } catch (MetadataException _) {
            // The meta group's leader copies it when the database is back.
        }
    }

    Problem create(RequestBody body, ClientIdentity from) {
        String name = body.string("name").toLowerCase(Locale.ROOT);
        String text = body.string("schema_content");
        Optional<SchemaKind> kind = SchemaKind.of(body.string("type").toLowerCase(Locale.ROOT));
        String problem = StationNames.problem("Schema", name);
        if (problem.isEmpty()) {
            problem = problem(kind, text);
        }
        if (!problem.isEmpty() || kind.isEmpty()) {
            return Problem.refused(problem);
        }
        if (!access.mayWrite(from, name)) {
            return Problem.notAllowed(from, "create schema " + name);
        }
        String creator = Access.actor(from, StationNames.user(body.string("created_by_username")));
        try {
            SchemaCatalog catalog = SchemaCatalog.loadForUpdate(stores.schemas());
            SchemaDraft draft = catalog.draft(name, kind.get(), text, body.string("message_struct_name"));
            problem = store(name, kind.get(), draft, creator);
            if (problem.isEmpty()) {
                stations.changes().tell(from, "schema-edit", name, "Saved schema " + name);
            }
            return Problem.refused(problem);
        } catch (SchemaFault fault) {
            return Problem.refused(told(kind.get(), fault));
        } catch (MetadataException e) {
            return Problem.unavailable("failed to store schema " + name + ": " + e.getMessage());
        }
    }

    private static String problem(Optional<SchemaKind> kind, String text) {
        if (text.isBlank()) {
            return "your schema content is invalid";
        }
        return kind.isEmpty() ? "schema type must be one of: protobuf, json, graphql, avro" : "";
    }

    /// As clients are told of it.
    private static String told(SchemaKind kind, SchemaFault fault) {
        String beginning = switch (kind) {
            case PROTOBUF -> "your Proto file is invalid: ";
            case JSON -> "your json schema is invalid: ";
            case GRAPHQL -> "your GraphQL schema is invalid: ";
            case AVRO -> "your Avro file is invalid: ";
        };
        String place = fault.line() == 0 ? "" : "line " + fault.line() + ": ";
        return beginning + place + fault.getMessage();
    }

    /// @return why it could not, `""` on success
    private String store(String name, SchemaKind kind, SchemaDraft draft, String user) {
        Optional<Schema> existing = stores.schemas().byName(name);
        if (existing.isEmpty()) {
            return stores.schemas()
                            .create(name, kind.word(), user, draft.content(1))
                            .isPresent()
                    ? ""
                    : name + " already exists";
        }
        if (!existing.get().type().equals(kind.word())) {
            return name + " already exist with type - " + existing.get().type();
        }
        Optional<SchemaVersion> newest =
                existing.get().versions().stream().max(Comparator.comparingInt(SchemaVersion::number));
        if (newest.filter(draft::isSameAs).isPresent()) {
            return name + " already exists in the db with the same schema content";
        }
        stores.schemas().addVersion(name, user, draft::content);
        return "";
    }

    Problem attach(RequestBody body, ClientIdentity from) {
        String name = body.string("name").toLowerCase(Locale.ROOT);
        String stationName = PartitionNames.external(body.string("station_name"));
        String problem = StationNames.problem("Station", stationName);
        if (problem.isEmpty()) {
            problem = StationNames.problem("Schema", name);
        }
        if (!problem.isEmpty()) {
            return Problem.refused(problem);
        }
        StationRef station = stations.find(stationName);
        if (station == null) {
            return new Problem(StationError.STATION_UNKNOWN, "memphis: Station " + stationName + " does not exist");
        }
        if (!access.mayWrite(from, stationName)) {
            return Problem.notAllowed(from, "access station " + stationName);
        }
        return attach(
                station, StationRef.Change.ofSchema(name, body.has("enforced") ? body.flag("enforced") : null), from);
    }

    /// Changes a station that gets a schema, or the same once more, or has messages held against the one that it has.
    Problem attach(StationRef station, StationRef.Change change, ClientIdentity from) {
        String name = change.applyTo(station.settings()).schema();
        Optional<ActiveSchema> schema;
        try {
            schema = shelf.inForce(name);
        } catch (MetadataException e) {
            return Problem.unavailable("failed attaching schema " + name + ": " + e.getMessage());
        }
        if (schema.isEmpty()) {
            return Problem.refused("Schema " + name + " does not exist");
        }
        return schema.get().schema().isEmpty()
                ? unusable(name, schema.get())
                : stations.attach(station, change, schema.get(), from);
    }

    Problem detach(RequestBody body, ClientIdentity from) {
        String stationName = PartitionNames.external(body.string("station_name"));
        String problem = StationNames.problem("Station", stationName);
        if (!problem.isEmpty()) {
            return Problem.refused(problem);
        }
        StationRef station = stations.find(stationName);
        if (station == null) {
            return new Problem(StationError.STATION_UNKNOWN, "station " + stationName + " does not exist");
        }
        if (!access.mayWrite(from, stationName)) {
            return Problem.notAllowed(from, "access station " + stationName);
        }
        return stations.update(station, StationRef.Change.ofSchema(""), from);
    }
}
