package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.message.MessageSchemas;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Schemas for who checks many messages: each version is read once. Thread-safe.
public final class SchemaShelf implements MessageSchemas {
    private static final int SCHEMAS_MAX = 1000;

    private record Key(String name, int version) {}

    private record Read(MessageSchema schema, int textHash) {}

    private final SchemaStore store;
    private final Map<Key, Read> schemas = new ConcurrentHashMap<>();
    private long checkedVersion;

    public SchemaShelf(SchemaStore store) {
        this.store = store;
    }

    /// @throws Refusal `UNKNOWN`, `REFUSED` when its text is no schema, `UNAVAILABLE` while the database is away
    public MessageSchema get(String name, int version) {
        return known(name, version).schema;
    }

    @Override
    public MessageSchema of(SchemaTerm term) {
        Read read = known(term.schema(), term.version());
        if (read.textHash != term.textHash()) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN,
                    "SM-SCHEMA-UNKNOWN",
                    "Schema " + term.schema() + " was deleted; the current schema with that name is a different one");
        }
        return read.schema;
    }

    @Override
    public void check(StationsReply.Station station, byte[] payload) {
        if (station.schema().isEmpty()) {
            return;
        }
        SchemaTerm term = station.terms().isEmpty() ? null : station.terms().getLast();
        if (term == null || term.version() == 0) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-SCHEMA-UNAVAILABLE",
                    "Schema " + station.schema() + " has not been replicated to the nodes yet; retry shortly");
        }
        get(term.schema(), term.version()).judge(payload).ifPresent(violation -> {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-SCHEMA-MISFIT",
                    "Message rejected by version " + term.version() + " of schema " + term.schema() + ": "
                            + violation.text() + " (rule " + violation.rule()
                            + (violation.field().isEmpty() ? "" : ", field " + violation.field()) + ")");
        });
    }

    private Read known(String name, int version) {
        if (schemas.size() >= SCHEMAS_MAX) {
            schemas.clear();
        }
        return schemas.computeIfAbsent(new Key(name, version), this::read);
    }

    private Read read(Key key) {
        try {
            Registry registry = new Registry(store);
            Schema schema = registry.get(key.name);
            SchemaVersion version = Registry.version(schema, key.version);
            return new Read(
                    Schemas.read(registry.text(schema, version)),
                    version.content().hashCode());
        } catch (SchemaFault fault) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    SchemaAdmin.FAULT,
                    "Cannot validate messages: version " + key.version + " of schema " + key.name + " is invalid. "
                            + Faults.words(fault));
        } catch (MetadataException e) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-SCHEMA-UNAVAILABLE",
                    "Failed to load schema " + key.name
                            + e.fault()
                                    .map(fault -> ". " + fault.text())
                                    .orElse(": the metadata database is unavailable; retry shortly"));
        }
    }

    /// For changes through another gateway. Called periodically, by one thread.
    public void forgetIfChanged() {
        try {
            long version = store.version();
            if (version != checkedVersion) {
                checkedVersion = version;
                forget();
            }
        } catch (MetadataException _) {
            // No schema can change while the database is unavailable.
        }
    }

    /// After a change to the stored schemas: a name may be reused once its schema is removed.
    void forget() {
        schemas.clear();
    }
}
