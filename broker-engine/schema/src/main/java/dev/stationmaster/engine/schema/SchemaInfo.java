package dev.stationmaster.engine.schema;

import java.util.List;
import java.util.Set;

/// What a valid schema text uses and defines.
///
/// @param references names of the other schemas that it uses, directly or indirectly
/// @param messages its top-level Protobuf messages in order; empty for a file without any, and for the other kinds
public record SchemaInfo(Set<String> references, List<String> messages) {
    public SchemaInfo {
        references = Set.copyOf(references);
        messages = List.copyOf(messages);
    }
}
