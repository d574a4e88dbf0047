package dev.stationmaster.metadata;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Schemas and their versions. Which station uses which is the meta group's and the stations' projection's matter.
public interface SchemaStore extends VersionedStore {
    /// Newest first.
    List<Schema> all();

    Optional<Schema> byName(String name);

    /// Stores a schema with its first version, active.
    ///
    /// @return empty when the name is taken
    Optional<Schema> create(String name, String type, String createdBy, Content first);

    /// Stores a schema from a backup with its rule, versions, authors and times. IDs are assigned anew, so no
    /// references
    /// are pinned.
    ///
    /// @return false when the name is taken
    boolean restore(Schema schema);

    /// Adds an inactive version, numbered one above the highest.
    ///
    /// @return empty when there is no such schema
    default Optional<SchemaVersion> addVersion(String name, String createdBy, Content content) {
        return addVersion(name, createdBy, _ -> content);
    }

    /// The same for a content that names its own number; it is asked for while nobody else can take that.
    Optional<SchemaVersion> addVersion(String name, String createdBy, IntFunction<Content> content);

    /// @param rule as in [Schema]
    /// @return false when there is no such schema
    boolean setRule(String name, String rule);

    /// Makes this version the only active one.
    ///
    /// @return false when there is no such schema or version
    boolean activate(String name, int number);

    /// Sets the references of a version that has none pinned. Does nothing if they are pinned, or the version is gone.
    void pinReferences(int versionId, List<Integer> references);

    boolean remove(String name);

    /// Grows by each change of what is in force: a schema made, activated or removed. Cheap enough to poll.
    @Override
    long version();

    /// What a version says; see [SchemaVersion].
    record Content(
            String text,
            String messageStructName,
            byte[] descriptor,
            @Nullable List<Integer> references) {
        /// Content whose references are not pinned.
        public Content(String text, String messageStructName, byte[] descriptor) {
            this(text, messageStructName, descriptor, null);
        }
    }
}
