package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaVersion;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// The shapes that a schema has in the management API, with the names that its clients know.
public final class SchemaForms {
    private static final String TENANT = "$memphis";

    private final MetadataStores metadata;
    private final StationSchemas stations;

    public SchemaForms(MetadataStores metadata, StationSchemas stations) {
        this.metadata = metadata;
        this.stations = stations;
    }

    public List<SchemaForm.Row> all() {
        Map<String, List<String>> having = stations.bySchema();
        Map<String, List<Tag>> tags = metadata.tags().ofAll(TagStore.Kind.SCHEMA);
        return metadata.schemas().all().stream()
                .map(schema -> new SchemaForm.Row(
                        schema.id(),
                        schema.name(),
                        schema.type(),
                        0,
                        schema.createdBy(),
                        StationForms.time(schema.createdAt()),
                        active(schema).number(),
                        having.containsKey(schema.name()),
                        StationForms.tagForms(tags.getOrDefault(schema.name(), List.of()))))
                .toList();
    }

    public static SchemaForm.Created created(Schema schema) {
        return new SchemaForm.Created(schema.id(), schema.name(), schema.type(), schema.createdBy(), TENANT);
    }

    public SchemaForm details(Schema schema, Rights rights) {
        return details(schema, schema.versions(), rights);
    }

    /// As a station has it: always the version in force.
    public SchemaForm ofStation(Schema schema, Rights rights) {
        return details(schema, List.of(active(schema)), rights);
    }

    public static SchemaForm.Attached attached(Schema schema) {
        return new SchemaForm.Attached(
                schema.name(), schema.type(), active(schema).number(), false);
    }

    private static SchemaVersion active(Schema schema) {
        return schema.activeVersion().orElse(schema.versions().getFirst());
    }

    private SchemaForm details(Schema schema, List<SchemaVersion> versions, Rights rights) {
        return new SchemaForm(
                schema.id(),
                schema.name(),
                schema.type(),
                versions.stream().map(version -> form(schema, version)).toList(),
                rights.readable(stations.having(schema.name())),
                StationForms.tagForms(metadata.tags().of(TagStore.Kind.SCHEMA, schema.name())),
                schema.createdBy());
    }

    private static SchemaForm.Version form(Schema schema, SchemaVersion version) {
        return new SchemaForm.Version(
                version.id(),
                version.number(),
                version.active(),
                0,
                version.createdBy(),
                StationForms.time(version.createdAt()),
                version.content(),
                schema.id(),
                version.messageStructName(),
                Base64.getEncoder().encodeToString(version.descriptor()),
                TENANT);
    }
}
