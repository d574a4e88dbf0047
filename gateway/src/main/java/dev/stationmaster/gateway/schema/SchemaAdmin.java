package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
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

    /// A text that was read, and what it changes.
    private record Draft(
            SchemaText text, MessageSchema schema, @Nullable SchemaChange change) {
        SchemaStore.Content content(String name, int version) {
            String message =
                    text.kind() == SchemaKind.PROTOBUF ? schema.messages().getFirst() : "";
            return new SchemaStore.Content(
                    text.text(), message, schema.forClients(name, version).descriptor());
        }
    }

    public Optional<Schema> find(String name) {
        return store.byName(name.toLowerCase(Locale.ROOT));
    }

    /// @throws Refusal `UNKNOWN`
    public Schema get(String name) {
        return find(name).orElseThrow(() -> Registry.unknown(name));
    }

    /// Looks at a text that refers to no other.
    ///
    /// @throws Refusal `REFUSED` with what is wrong with it
    public static void check(String kind, String text) {
        try {
            Registry.readNew(SchemaText.of(kind(kind), text));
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
        Registry registry = new Registry(store);
        Optional<Schema> known = registry.find(name);
        SchemaKind kind = kind(request.kind(), name, known);
        if (request.text() == null) {
            return rule(request.rule(), name, known, isDryRun);
        }
        Draft draft;
        try {
            draft = draft(registry, known, registry.text(kind, name, request.text(), or(request.message())));
        } catch (SchemaFault fault) {
            if (isDryRun) {
                return new SchemaRequest.Answer(0, Faults.view(fault), null);
            }
            throw Faults.refusal(fault);
        }
        int version = isDryRun ? 0 : store(name, known, draft, user);
        if (!isDryRun && request.rule() != null) {
            store.setRule(name, request.rule().word());
        }
        return new SchemaRequest.Answer(version, null, draft.change);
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
            throw Refusal.invalid("kind is " + kind.word() + ", but schema " + name + " is there and is "
                    + known.get().type() + " (expected: that, or another name)");
        }
        return kind;
    }

    static SchemaKind kind(String word) {
        return SchemaKind.of(word)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-SCHEMA-KIND",
                        "The kind of a schema is \"" + word + "\" (expected: protobuf, json, graphql or avro)"));
    }

    private SchemaRequest.Answer rule(
            @Nullable SchemaRule rule, String name, Optional<Schema> known, boolean isDryRun) {
        if (rule == null || known.isEmpty()) {
            throw Refusal.invalid("text is missing (expected: the schema)");
        }
        if (!isDryRun) {
            store.setRule(name, rule.word());
        }
        return new SchemaRequest.Answer(0, null, null);
    }

    private static Draft draft(Registry registry, Optional<Schema> known, SchemaText text) throws SchemaFault {
        MessageSchema schema = Registry.readNew(text);
        Optional<SchemaVersion> active = known.flatMap(Schema::activeVersion);
        return new Draft(
                text, schema, active.isEmpty() ? null : change(registry, known.orElseThrow(), active.get(), text));
    }

    /// Null where the version in force can not be read itself, as those may be that clients brought.
    private static @Nullable SchemaChange change(
            Registry registry, Schema schema, SchemaVersion active, SchemaText newer) {
        try {
            return Registry.change(registry.text(schema, active), newer);
        } catch (SchemaFault _) {
            return null;
        }
    }

    private int store(String name, Optional<Schema> known, Draft draft, String user) {
        if (known.isEmpty()) {
            return store.create(name, draft.text.kind().word(), user, draft.content(name, 1))
                    .orElseThrow(() -> exists("Schema " + name + " was made by somebody else just now"))
                    .versions()
                    .getFirst()
                    .number();
        }
        SchemaVersion newest = known.get().versions().getFirst();
        if (newest.content().equals(draft.text.text())
                && newest.messageStructName().equals(draft.content(name, 1).messageStructName())) {
            throw exists("Version " + newest.number() + " of schema " + name + " has this text already");
        }
        return store.addVersion(name, user, number -> draft.content(name, number))
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Schema " + name + " was removed just now"))
                .number();
    }

    private static Refusal exists(String text) {
        return new Refusal(Refusal.Kind.EXISTS, "SM-SCHEMA-EXISTS", text);
    }

    /// Puts a version in force, and has the clients of its stations get it.
    ///
    /// @throws Refusal `UNKNOWN`; `REFUSED` when that breaks the schema's rule, or others that refer to it
    public SchemaActivation.Done activate(String name, int number, String user) {
        Registry registry = new Registry(store);
        Schema schema = registry.get(name);
        SchemaVersion wanted = Registry.version(schema, number);
        if (wanted.active()) {
            return new SchemaActivation.Done(tell(schema.name(), user), null);
        }
        check(registry, schema, wanted);
        Long undo = schema.activeVersion()
                .map(before -> undos.add(ACTIVATED, schema.name(), Integer.toString(before.number()), user)
                        .id())
                .orElse(null);
        return new SchemaActivation.Done(putInForce(schema.name(), number, user), undo);
    }

    private static void check(Registry registry, Schema schema, SchemaVersion wanted) {
        String which = "Version " + wanted.number() + " of schema " + schema.name();
        try {
            SchemaText newer = registry.text(schema, wanted);
            Schemas.read(newer);
            Optional<SchemaVersion> active = schema.activeVersion();
            SchemaChange change = active.isEmpty() ? null : change(registry, schema, active.get(), newer);
            if (change != null) {
                checkRule(which, SchemaAdmin.rule(schema), change);
            }
        } catch (SchemaFault fault) {
            throw new Refusal(Refusal.Kind.REFUSED, FAULT, which + " can not be read. " + Faults.words(fault));
        }
        List<String> broken = registry.brokenBy(schema, wanted.content());
        if (!broken.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-SCHEMA-USED",
                    which + " lacks what " + String.join(", ", broken) + " refers to");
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
                    which + " breaks the rule " + rule.word() + ": " + String.join("; ", broken));
        }
    }

    private List<String> putInForce(String name, int number, String user) {
        if (!store.activate(name, number)) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Schema " + name + " has no version " + number);
        }
        shelf.forget();
        return tell(name, user);
    }

    /// What clients have of a schema includes those that it refers to.
    private List<String> tell(String name, String user) {
        Registry registry = new Registry(store);
        List<String> changed = new ArrayList<>(registry.brokenBy(registry.get(name), null));
        changed.addFirst(name);
        return stations.tell(changed, user);
    }

    /// @throws Refusal `UNKNOWN`; `REFUSED` while stations have it, or other schemas refer to it
    public void remove(String name) {
        Registry registry = new Registry(store);
        Schema schema = registry.get(name);
        List<String> having = stations.having(schema.name());
        if (!having.isEmpty()) {
            throw used(schema, "stations have it: " + String.join(", ", having));
        }
        List<String> broken = registry.brokenBy(schema, null);
        if (!broken.isEmpty()) {
            throw used(schema, "other schemas refer to it: " + String.join(", ", broken));
        }
        store.remove(schema.name());
        shelf.forget();
    }

    private static Refusal used(Schema schema, String why) {
        return new Refusal(
                Refusal.Kind.REFUSED,
                "SM-SCHEMA-USED",
                "Schema " + schema.name() + " can not be removed, since " + why);
    }

    @Override
    public String kind() {
        return ACTIVATED;
    }

    /// Puts the version in force that was so before, whatever the rule says: messages of it are there.
    @Override
    public String takeBack(Undo undo) {
        List<String> told = putInForce(undo.target(), Integer.parseInt(undo.data()), undo.user());
        return "the new version of schema " + undo.target() + (told.isEmpty() ? "" : ", also for connected clients");
    }
}
