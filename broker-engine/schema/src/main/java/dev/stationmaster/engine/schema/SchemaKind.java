package dev.stationmaster.engine.schema;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The languages in which a schema can be written.
public enum SchemaKind {
    PROTOBUF,
    JSON,
    GRAPHQL,
    AVRO;

    /// As clients, the database and people name it.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<SchemaKind> of(String word) {
        return Arrays.stream(values()).filter(kind -> kind.word().equals(word)).findFirst();
    }
}
