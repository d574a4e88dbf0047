package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.schema.SchemaCatalog;
import dev.stationmaster.engine.schema.SchemaDraft;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.undo.TakesBack;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes schemas and versions, puts versions in force, and removes schemas. Thread-safe.
public final class SchemaAdmin implements TakesBack {
    /// Code of a refusal that tells what is wrong with a text.
    public static final String FAULT = "SM-SCHEMA-FAULT";

    private static final String ACTIVATED = "schema-activate";

    private final SchemaStore store;
    private final StationSchemas stations;
    private final SchemaShelf shelf;
    private final UndoStore undos;

    public SchemaAdmin(SchemaStore store, StationSchemas stations, SchemaShelf shelf, UndoStore undos) {
        this.store = store;
        this.stations = stations;
        this.shelf = shelf;
        this.undos = undos;
    }

    /// The same for a copy of the schemas, on which [#put] and [#checkActivation] try changes.
    public SchemaAdmin withStore(SchemaStore copy) {
        return new SchemaAdmin(copy, stations, shelf, undos);
    }

    public Optional<Schema> find(String name) {
        return store.byName(name.toLowerCase(Locale.ROOT));
    }

    /// @throws Refusal `UNKNOWN`
    public Schema get(String name) {
        return find(name).orElseThrow(() -> Registry.unknown(name));
    }

    /// Validates a text without storing it.
    ///
    /// @throws Refusal `REFUSED` with what is wrong with it
    public void check(String kind, String text) {
        try {
            new Registry(store).catalog().draft("", kind(kind), text, "");
        } catch (SchemaFault fault) {
            throw Faults.refusal(fault);
        }
    }

    /// Makes a schema or a version, or changes the rule alone.
    ///
    /// @throws Refusal `INVALID`, `EXISTS` for the text of the newest version, `REFUSED` with the place of a fault
    public SchemaRequest.Answer put(SchemaRequest request, String user) {
        String name =
                Name.of("Schema", request.name() == null ? "" : request.name()).external();
        boolean isDryRun = Boolean.TRUE.equals(request.dryRun());
        Registry registry = isDryRun ? new Registry(store) : Registry.forUpdate(store);
        Optional<Schema> known = registry.find(name);
        SchemaKind kind = kind(request.kind(), name, known);
        if (request.text() == null) {
            return rule(request.rule(), name, known, isDryRun);
        }
        SchemaDraft draft;
        try {
            draft = registry.catalog().draft(name, kind, request.text(), or(request.message()));
        } catch (SchemaFault fault) {
            if (isDryRun) {
                return new SchemaRequest.Answer(0, Faults.view(fault), null);
            }
            throw Faults.refusal(fault);
        }
        SchemaChange change = known.map(schema -> change(registry, schema, draft.text(), false))
                .orElse(null);
        int version = isDryRun ? 0 : store(name, known, draft, user);
        if (!isDryRun && request.rule() != null) {
            store.setRule(name, request.rule().word());
        }
        return new SchemaRequest.Answer(version, null, change);
    }

    private static String or(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static SchemaKind kind(@Nullable String word, String name, Optional<Schema> known) {
        if (word == null && known.isPresent()) {
            return Registry.kind(known.get());
        }
        SchemaKind kind = kind(or(word));
        if (known.isPresent() && Registry.kind(known.get()) != kind) {
            throw Refusal.invalid("Schema " + name + " already exists with kind "
                    + known.get().type() + " and cannot be changed to " + kind.word() + "; use a different name");
        }
        return kind;
    }

    static SchemaKind kind(String word) {
        return SchemaKind.of(word)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-SCHEMA-KIND",
                        (word.isEmpty() ? "Missing schema kind" : "Unknown schema kind \"" + word + "\"")
                                + "; expected one of: protobuf, json, graphql, avro"));
    }

    private SchemaRequest.Answer rule(
            @Nullable SchemaRule rule, String name, Optional<Schema> known, boolean isDryRun) {
        if (rule == null || known.isEmpty()) {
            throw Refusal.invalid("Missing required field: text (the schema definition)");
        }
        if (!isDryRun) {
            store.setRule(name, rule.word());
        }
        return new SchemaRequest.Answer(0, null, null);
    }

    /// Against the active version. Null if that is invalid itself, as one that an earlier release stored may be.
    private static @Nullable SchemaChange change(
            Registry registry, Schema schema, SchemaText wanted, boolean isRollback) {
        SchemaText active = schema.activeVersion()
                .map(version -> registry.text(schema, version))
                .orElse(null);
        if (active == null) {
            return null;
        }
        try {
            return Registry.change(
                    isRollback ? Schemas.compareRollback(active, wanted) : Schemas.compare(active, wanted));
        } catch (SchemaFault _) {
            return null;
        }
    }

    private int store(String name, Optional<Schema> known, SchemaDraft draft, String user) {
        if (known.isEmpty()) {
            return store.create(name, draft.text().kind().word(), user, draft.content(1))
                    .orElseThrow(() ->
                            exists("Schema " + name + " was just created by another request; retry to add a version"))
                    .versions()
                    .getFirst()
                    .number();
        }
        SchemaVersion newest = known.get().versions().getFirst();
        if (draft.isSameAs(newest)) {
            throw exists("Version " + newest.number() + " of schema " + name + " already has the same content");
        }
        return store.addVersion(name, user, draft::content)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.UNKNOWN,
                        "SM-SCHEMA-UNKNOWN",
                        "Schema " + name + " was just deleted by another request"))
                .number();
    }

    private static Refusal exists(String text) {
        return new Refusal(Refusal.Kind.EXISTS, "SM-SCHEMA-EXISTS", text);
    }

    /// Puts a version in force, and has the clients of its stations get it.
    ///
    /// @throws Refusal `UNKNOWN`; `REFUSED` when that breaks the schema's rule, or others that refer to it
    public SchemaActivation.Done activate(String name, int number, Rights rights) {
        String user = rights.user();
        Registry registry = Registry.forUpdate(store);
        Schema schema = registry.get(name);
        SchemaVersion wanted = Registry.version(schema, number);
        if (wanted.active()) {
            return new SchemaActivation.Done(rights.readable(stations.tell(schema.name(), user)), null);
        }
        check(registry, schema, wanted);
        Long undo = schema.activeVersion()
                .map(before -> undos.add(ACTIVATED, schema.name(), Integer.toString(before.number()), user)
                        .id())
                .orElse(null);
        return new SchemaActivation.Done(rights.readable(putInForce(schema.name(), number, user)), undo);
    }

    /// Throws what [#activate] would throw, and activates nothing.
    public void checkActivation(String name, int number) {
        Registry registry = new Registry(store);
        Schema schema = registry.get(name);
        check(registry, schema, Registry.version(schema, number));
    }

    private void check(Registry registry, Schema schema, SchemaVersion wanted) {
        String which = "Version " + wanted.number() + " of schema " + schema.name();
        try {
            SchemaText newer = registry.text(schema, wanted);
            // Stations need a message to validate against; an imported file does not.
            if (stations.having(schema.name()).isEmpty()) {
                Schemas.inspect(newer);
            } else {
                Schemas.read(newer);
            }
            boolean isRollback = schema.activeVersion()
                    .filter(active -> wanted.number() < active.number())
                    .isPresent();
            SchemaChange change = change(registry, schema, newer, isRollback);
            if (change != null) {
                checkRule(which, SchemaAdmin.rule(schema), change);
            }
        } catch (SchemaFault fault) {
            throw new Refusal(Refusal.Kind.REFUSED, FAULT, which + " is invalid. " + Faults.words(fault));
        }
        List<String> broken = registry.catalog().brokenBy(schema, wanted);
        if (!broken.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-SCHEMA-USED",
                    which + " cannot be activated: it removes definitions that are referenced by "
                            + String.join(", ", broken));
        }
    }

    static SchemaRule rule(Schema schema) {
        return Arrays.stream(SchemaRule.values())
                .filter(rule -> rule.word().equals(schema.rule()))
                .findFirst()
                .orElseThrow();
    }

    private static void checkRule(String which, SchemaRule rule, SchemaChange change) {
        boolean backward = rule == SchemaRule.BACKWARD || rule == SchemaRule.FULL;
        boolean forward = rule == SchemaRule.FORWARD || rule == SchemaRule.FULL;
        List<String> broken = change.differences().stream()
                .filter(one -> (backward && one.breaksBackward()) || (forward && one.breaksForward()))
                .map(SchemaChange.Difference::text)
                .toList();
        if (!broken.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-SCHEMA-RULE",
                    which + " violates the compatibility rule \"" + rule.word() + "\": " + String.join("; ", broken));
        }
    }

    private List<String> putInForce(String name, int number, String user) {
        if (!store.activate(name, number)) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Schema " + name + " has no version " + number);
        }
        shelf.forget();
        return stations.tell(name, user);
    }

    /// @throws Refusal `UNKNOWN`; `REFUSED` while stations have it, or versions of other schemas refer to it
    public void remove(String name) {
        Schema schema = get(name);
        List<String> having = stations.having(schema.name());
        if (!having.isEmpty()) {
            throw used(schema, "it is attached to stations: " + String.join(", ", having));
        }
        removeAll(List.of(schema), _ -> {});
    }

    /// Removes schemas that may refer to each other. Changes nothing if another schema refers to one of them.
    ///
    /// @param detach called before each is removed
    /// @throws Refusal `REFUSED`
    public void removeAll(List<Schema> schemas, Consumer<Schema> detach) {
        Registry registry = Registry.forUpdate(store);
        List<String> names = schemas.stream().map(Schema::name).toList();
        for (Schema schema : schemas) {
            List<String> referrers = new ArrayList<>(registry.catalog().referrers(schema));
            referrers.removeAll(names);
            if (!referrers.isEmpty()) {
                throw used(schema, "it is referenced by versions of other schemas: " + String.join(", ", referrers));
            }
        }
        schemas.forEach(detach);
        names.forEach(store::remove);
        shelf.forget();
    }

    private static Refusal used(Schema schema, String why) {
        return new Refusal(
                Refusal.Kind.REFUSED, "SM-SCHEMA-USED", "Cannot delete schema " + schema.name() + ": " + why);
    }

    @Override
    public String kind() {
        return ACTIVATED;
    }

    /// Puts the version in force that was so before, whatever the rule says: messages of it are there.
    @Override
    public String takeBack(Undo undo) {
        SchemaCatalog.loadForUpdate(store);
        List<String> told = putInForce(undo.target(), Integer.parseInt(undo.data()), undo.user());
        return "the version change of schema " + undo.target()
                + (told.isEmpty() ? "" : " (connected clients were updated)");
    }
}
