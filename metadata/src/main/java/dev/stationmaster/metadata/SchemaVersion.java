package dev.stationmaster.metadata;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One version of a schema.
///
/// @param id given by the store, 0 before
/// @param number from 1
/// @param messageStructName the message within a protobuf text, else `""`
/// @param descriptor a protobuf FileDescriptorSet, else empty; not copied, must not be changed
/// @param references ids of the versions of other schemas that this one uses, directly or indirectly; null if they
///     are not pinned yet, as in versions stored by earlier releases
public record SchemaVersion(
        int id,
        int number,
        boolean active,
        String content,
        String messageStructName,
        byte[] descriptor,
        String createdBy,
        Instant createdAt,
        @Nullable List<Integer> references) {
    public SchemaVersion {
        references = references == null ? null : List.copyOf(references);
    }

    /// A version whose references are not pinned.
    public SchemaVersion(
            int id,
            int number,
            boolean active,
            String content,
            String messageStructName,
            byte[] descriptor,
            String createdBy,
            Instant createdAt) {
        this(id, number, active, content, messageStructName, descriptor, createdBy, createdAt, null);
    }
}
