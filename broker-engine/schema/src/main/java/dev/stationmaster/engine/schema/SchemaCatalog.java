package dev.stationmaster.engine.schema;

import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A snapshot of all stored schemas, and the references between their versions. Immutable.
///
/// A new version is compiled with the active versions of the schemas that it uses, directly or indirectly, and stays
/// pinned to those. Activating another version of a referenced schema therefore never changes what it accepts.
public final class SchemaCatalog {
    private record Reference(String schema, SchemaVersion version) {}

    private final Map<String, Schema> schemas = new TreeMap<>();
    private final Map<Integer, Reference> byVersionId = new HashMap<>();

    private SchemaCatalog(List<Schema> all) {
        for (Schema schema : all) {
            schemas.put(schema.name(), schema);
            schema.versions().forEach(version -> byVersionId.put(version.id(), new Reference(schema.name(), version)));
        }
    }

    /// May block on the database.
    public static SchemaCatalog load(SchemaStore store) {
        return new SchemaCatalog(store.all());
    }

    /// Like [#load], but first pins the versions that earlier releases stored to the active versions that they use
    /// now. Call this before any change that could alter what a reference resolves to.
    public static SchemaCatalog loadForUpdate(SchemaStore store) {
        SchemaCatalog catalog = load(store);
        boolean changed = false;
        for (Schema schema : catalog.schemas.values()) {
            for (SchemaVersion version : schema.versions()) {
                if (version.references() == null) {
                    Optional<List<Integer>> references = catalog.resolve(schema, version);
                    references.ifPresent(ids -> store.pinReferences(version.id(), ids));
                    changed |= references.isPresent();
                }
            }
        }
        return changed ? load(store) : catalog;
    }

    public Optional<Schema> find(String name) {
        return Optional.ofNullable(schemas.get(name));
    }

    /// A stored version with the texts of the versions that it uses.
    public SchemaText text(Schema schema, SchemaVersion version) {
        return new SchemaText(
                kind(schema), version.content(), version.messageStructName(), texts(references(schema, version)));
    }

    /// The number of each version that a stored version uses, by schema name.
    public Map<String, Integer> referencedVersions(Schema schema, SchemaVersion version) {
        Map<String, Integer> numbers = new TreeMap<>();
        references(schema, version).forEach(reference -> numbers.put(reference.schema, reference.version.number()));
        return numbers;
    }

    /// The other schemas that have a version, active or not, that uses a schema. Sorted by name.
    public List<String> referrers(Schema target) {
        return schemas.values().stream()
                .filter(other -> other.type().equals(target.type()))
                .filter(other -> other.versions().stream()
                        .anyMatch(version -> referencedVersions(other, version).containsKey(target.name())))
                .map(Schema::name)
                .toList();
    }

    /// The schemas whose active text compiles with the active versions now, but would not if `candidate` were active.
    public List<String> brokenBy(Schema changed, SchemaVersion candidate) {
        List<String> broken = new ArrayList<>();
        for (Schema other : schemas.values()) {
            SchemaVersion active = other.activeVersion().orElse(null);
            if (active != null
                    && other.type().equals(changed.type())
                    && referencedVersions(other, active).containsKey(changed.name())) {
                Map<String, String> texts = activeTexts(kind(other), other.name());
                texts.put(changed.name(), candidate.content());
                if (tryInspect(new SchemaText(kind(other), active.content(), "", texts))
                                .isEmpty()
                        && resolve(other, active).isPresent()) {
                    broken.add(other.name());
                }
            }
        }
        return broken;
    }

    /// Validates a new schema or version and resolves its references.
    ///
    /// @param message the Protobuf message; if empty, that of the latest version, or the first of a new schema
    /// @throws SchemaFault if the text is invalid or exceeds a limit
    public SchemaDraft draft(String name, SchemaKind kind, String text, String message) throws SchemaFault {
        SchemaText given = new SchemaText(kind, text, "", activeTexts(kind, name));
        SchemaLimits.check("the schema has", utf8Length(given.text()), "bytes", SchemaText.BYTES_MAX);
        if (text.indexOf(0) >= 0) {
            throw new SchemaFault(
                    "the schema contains NUL characters; if the file is UTF-16, save it as UTF-8", 0, 0, "");
        }
        SchemaInfo info = Schemas.inspectNew(given);
        List<Integer> ids = activeIds(info.references());
        Map<String, String> used = texts(ids.stream().map(byVersionId::get).toList());
        SchemaLimits.check("the schema references", used.size(), "schemas", SchemaLimits.REFERENCES_MAX);
        SchemaLimits.check(
                "the referenced schemas have",
                used.values().stream().mapToLong(SchemaCatalog::utf8Length).sum(),
                "bytes",
                SchemaLimits.REFERENCED_BYTES_MAX);

        boolean isProtobuf = kind == SchemaKind.PROTOBUF;
        String wanted = isProtobuf && message.isEmpty() ? inheritedMessage(name, info.messages()) : message;
        if (isProtobuf && wanted.isEmpty() && info.messages().isEmpty()) {
            return new SchemaDraft(name, new SchemaText(kind, text, "", used), ids, null);
        }
        MessageSchema schema = Schemas.read(new SchemaText(kind, text, wanted, used));
        // Brokers must be able to send it to clients.
        ClientSchema forClients = Schemas.guarded(() -> schema.forClients(name, 1));
        return new SchemaDraft(name, new SchemaText(kind, text, forClients.message(), used), ids, schema);
    }

    /// `""` selects the first message: in a new schema, or if the only message of the file was renamed.
    private String inheritedMessage(String name, List<String> messages) throws SchemaFault {
        Optional<SchemaVersion> latest =
                find(name).flatMap(schema -> schema.versions().stream().findFirst());
        String previous = latest.map(SchemaVersion::messageStructName).orElse("");
        if (previous.isEmpty() || messages.size() == 1) {
            return "";
        }
        String simpleName = previous.substring(previous.lastIndexOf('.') + 1);
        if (!messages.contains(simpleName)) {
            throw new SchemaFault(
                    "message " + previous + ", which version "
                            + latest.orElseThrow().number() + " uses, is not defined"
                            + (messages.isEmpty() ? "" : "; specify one of: " + String.join(", ", messages)),
                    0,
                    0,
                    previous);
        }
        return simpleName;
    }

    private List<Reference> references(Schema schema, SchemaVersion version) {
        List<Integer> pinned = version.references();
        List<Integer> ids = pinned == null ? resolve(schema, version).orElse(List.of()) : pinned;
        return ids.stream()
                .filter(byVersionId::containsKey)
                .map(byVersionId::get)
                .toList();
    }

    /// The active versions that a text uses; empty if it does not compile with them.
    private Optional<List<Integer>> resolve(Schema schema, SchemaVersion version) {
        SchemaKind kind = kind(schema);
        return tryInspect(new SchemaText(kind, version.content(), "", activeTexts(kind, schema.name())))
                .map(info -> activeIds(info.references()));
    }

    private static Optional<SchemaInfo> tryInspect(SchemaText text) {
        try {
            return Optional.of(Schemas.inspect(text));
        } catch (SchemaFault _) {
            return Optional.empty();
        }
    }

    private List<Integer> activeIds(Set<String> names) {
        return names.stream()
                .flatMap(name -> find(name).flatMap(Schema::activeVersion).stream())
                .map(SchemaVersion::id)
                .sorted()
                .toList();
    }

    private Map<String, String> activeTexts(SchemaKind kind, String except) {
        Map<String, String> texts = new HashMap<>();
        for (Schema schema : schemas.values()) {
            if (schema.type().equals(kind.word()) && !schema.name().equals(except)) {
                schema.activeVersion().ifPresent(active -> texts.put(schema.name(), active.content()));
            }
        }
        return texts;
    }

    private static Map<String, String> texts(Collection<Reference> references) {
        Map<String, String> texts = new HashMap<>();
        references.forEach(reference -> texts.put(reference.schema, reference.version.content()));
        return texts;
    }

    private static SchemaKind kind(Schema schema) {
        return SchemaKind.of(schema.type()).orElseThrow();
    }

    private static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
