package dev.stationmaster.engine.schema;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// A schema as somebody wrote it.
///
/// @param text a leading byte order mark is removed
/// @param message the protobuf message that is sent, with or without its package; `""` for the first of the text, and
///     for the other kinds
/// @param references texts of other registered schemas of the same kind, by name: all that this one may refer to
public record SchemaText(SchemaKind kind, String text, String message, Map<String, String> references) {
    /// What fits into one command of the meta group, whatever characters have to be escaped there.
    public static final int BYTES_MAX = 250_000;

    public SchemaText {
        text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        // Sorted: if several schemas define the same name, every process must choose the same one.
        references = Collections.unmodifiableMap(new TreeMap<>(references));
    }

    public static SchemaText of(SchemaKind kind, String text) {
        return new SchemaText(kind, text, "", Map.of());
    }
}
