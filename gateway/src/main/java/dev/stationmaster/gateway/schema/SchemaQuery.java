package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Schemas for the console: all of them, and one with its versions.
public final class SchemaQuery {
    private final SchemaStore store;
    private final StationSchemas stations;

    public SchemaQuery(SchemaStore store, StationSchemas stations) {
        this.store = store;
        this.stations = stations;
    }

    public SchemasView all(Rights rights) {
        Map<String, List<String>> having = stations.bySchema();
        return new SchemasView(store.all().stream()
                .sorted(Comparator.comparing(Schema::name))
                .map(schema -> row(schema, rights.readable(having.getOrDefault(schema.name(), List.of()))))
                .toList());
    }

    private static SchemasView.Row row(Schema schema, List<String> stations) {
        SchemaVersion newest = schema.versions().getFirst();
        return new SchemasView.Row(
                schema.name(),
                schema.type(),
                schema.activeVersion().map(SchemaVersion::number).orElse(0),
                schema.versions().size(),
                stations,
                newest.createdBy(),
                newest.createdAt().toEpochMilli());
    }

    /// @throws dev.stationmaster.gateway.Refusal `UNKNOWN`
    public SchemaView view(String name, Rights rights) {
        Registry registry = new Registry(store);
        Schema schema = registry.get(name);
        List<SchemaView.Version> versions = new ArrayList<>();
        SchemaText older = null;
        for (SchemaVersion version : schema.versions().reversed()) {
            SchemaText text = registry.text(schema, version);
            versions.addFirst(new SchemaView.Version(
                    version.number(),
                    version.active(),
                    version.content(),
                    version.messageStructName(),
                    messages(text),
                    version.createdBy(),
                    version.createdAt().toEpochMilli(),
                    older == null ? null : change(older, text),
                    registry.catalog().referencedVersions(schema, version).entrySet().stream()
                            .map(entry -> new SchemaView.Reference(entry.getKey(), entry.getValue()))
                            .toList()));
            older = text;
        }
        return new SchemaView(
                schema.name(),
                schema.type(),
                SchemaAdmin.rule(schema),
                versions,
                rights.readable(stations.having(schema.name())));
    }

    /// None of a text that is no schema: clients may have brought it.
    private static List<String> messages(SchemaText text) {
        try {
            return Schemas.read(text).messages();
        } catch (SchemaFault _) {
            return List.of();
        }
    }

    private static @Nullable SchemaChange change(SchemaText older, SchemaText newer) {
        try {
            return Registry.change(Schemas.compare(older, newer));
        } catch (SchemaFault _) {
            return null;
        }
    }
}
