package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.SchemaCatalog;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.Locale;
import java.util.Optional;

/// All schemas at one moment, with the API's errors for those that do not exist. Immutable.
record Registry(SchemaCatalog catalog) {
    Registry(SchemaStore store) {
        this(SchemaCatalog.load(store));
    }

    /// See [SchemaCatalog#loadForUpdate].
    static Registry forUpdate(SchemaStore store) {
        return new Registry(SchemaCatalog.loadForUpdate(store));
    }

    Optional<Schema> find(String name) {
        return catalog.find(name.toLowerCase(Locale.ROOT));
    }

    /// @throws Refusal `UNKNOWN`
    Schema get(String name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    static Refusal unknown(String name) {
        return new Refusal(Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Schema " + name + " does not exist");
    }

    /// @throws Refusal `UNKNOWN` with the numbers that there are
    static SchemaVersion version(Schema schema, int number) {
        return schema.versions().stream()
                .filter(version -> version.number() == number)
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.UNKNOWN,
                        "SM-SCHEMA-VERSION-UNKNOWN",
                        "Schema " + schema.name() + " has no version " + number + "; the latest version is "
                                + schema.versions().getFirst().number()));
    }

    static SchemaKind kind(Schema schema) {
        return SchemaKind.of(schema.type()).orElseThrow();
    }

    SchemaText text(Schema schema, SchemaVersion version) {
        return catalog.text(schema, version);
    }

    static SchemaChange change(Comparison comparison) {
        return new SchemaChange(
                comparison.isBackward(),
                comparison.isForward(),
                comparison.differences().stream()
                        .map(one -> new SchemaChange.Difference(
                                one.field(), one.breaksBackward(), one.breaksForward(), one.text()))
                        .toList());
    }
}
