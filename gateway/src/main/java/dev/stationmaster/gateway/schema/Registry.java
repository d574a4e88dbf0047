package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All schemas at one moment. Each may refer to the active versions of the others of its kind. Immutable.
final class Registry {
    private final Map<String, Schema> schemas;

    Registry(SchemaStore store) {
        schemas = store.all().stream().collect(Collectors.toMap(Schema::name, Function.identity()));
    }

    Optional<Schema> find(String name) {
        return Optional.ofNullable(schemas.get(name.toLowerCase(Locale.ROOT)));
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
                        "Schema " + schema.name() + " has no version " + number + " (expected: 1 to "
                                + schema.versions().getFirst().number() + ")"));
    }

    static SchemaKind kind(Schema schema) {
        return SchemaKind.of(schema.type()).orElseThrow();
    }

    SchemaText text(Schema schema, SchemaVersion version) {
        return text(kind(schema), schema.name(), version.content(), version.messageStructName());
    }

    SchemaText text(SchemaKind kind, String name, String text, String message) {
        Map<String, String> references = new HashMap<>();
        for (Schema other : schemas.values()) {
            if (!other.name().equals(name) && other.type().equals(kind.word())) {
                other.activeVersion().ifPresent(active -> references.put(other.name(), active.content()));
            }
        }
        return new SchemaText(kind, text, message, references);
    }

    /// Schemas that can be read now, and no longer once this one has another text.
    ///
    /// @param text null when it is removed
    List<String> brokenBy(Schema changed, @Nullable String text) {
        return schemas.values().stream()
                .filter(other -> !other.name().equals(changed.name())
                        && other.type().equals(changed.type())
                        && other.activeVersion().isPresent())
                .filter(other -> {
                    SchemaText now = text(other, other.activeVersion().orElseThrow());
                    Map<String, String> references = new HashMap<>(now.references());
                    if (text == null) {
                        references.remove(changed.name());
                    } else {
                        references.put(changed.name(), text);
                    }
                    return isReadable(now)
                            && !isReadable(new SchemaText(now.kind(), now.text(), now.message(), references));
                })
                .map(Schema::name)
                .sorted()
                .toList();
    }

    private static boolean isReadable(SchemaText schema) {
        try {
            Schemas.read(schema);
            return true;
        } catch (SchemaFault _) {
            return false;
        }
    }

    /// Reads a text that somebody brings.
    static MessageSchema readNew(SchemaText text) throws SchemaFault {
        int bytes = text.text().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > SchemaText.BYTES_MAX) {
            throw new SchemaFault(
                    String.format(
                            Locale.ROOT,
                            "the schema has %,d bytes (expected: %,d at most)",
                            bytes,
                            SchemaText.BYTES_MAX),
                    0,
                    0,
                    "");
        }
        return Schemas.read(text);
    }

    static SchemaChange change(SchemaText older, SchemaText newer) throws SchemaFault {
        Comparison comparison = Schemas.compare(older, newer);
        return new SchemaChange(
                comparison.isBackward(),
                comparison.isForward(),
                comparison.differences().stream()
                        .map(one -> new SchemaChange.Difference(
                                one.field(), one.breaksBackward(), one.breaksForward(), one.text()))
                        .toList());
    }
}
