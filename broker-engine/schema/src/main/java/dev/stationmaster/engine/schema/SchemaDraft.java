package dev.stationmaster.engine.schema;

import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A valid schema version that is not stored yet. Created by [SchemaCatalog#draft]. Immutable.
public final class SchemaDraft {
    private final String name;
    private final SchemaText text;
    private final List<Integer> references;

    /// Null for a Protobuf file that defines no message.
    private final @Nullable MessageSchema schema;

    SchemaDraft(String name, SchemaText text, List<Integer> references, @Nullable MessageSchema schema) {
        this.name = name;
        this.text = text;
        this.references = List.copyOf(references);
        this.schema = schema;
    }

    /// With the Protobuf message and the references resolved.
    public SchemaText text() {
        return text;
    }

    /// @param number of the version that it is stored as
    public SchemaStore.Content content(int number) {
        byte[] descriptor =
                schema == null ? new byte[0] : schema.forClients(name, number).descriptor();
        return new SchemaStore.Content(text.text(), text.message(), descriptor, references);
    }

    /// Whether a stored version has the same text, message and references. Line endings and trailing blanks are
    /// ignored.
    public boolean isSameAs(SchemaVersion version) {
        return normalized(SchemaText.of(text.kind(), version.content())).equals(normalized(text))
                && version.messageStructName().equals(text.message())
                && (version.references() == null || references.equals(version.references()));
    }

    private static String normalized(SchemaText schema) {
        return schema.text().replace("\r\n", "\n").stripTrailing();
    }
}
