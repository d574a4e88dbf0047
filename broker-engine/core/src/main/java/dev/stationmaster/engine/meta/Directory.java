package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.stream.StreamFeatures;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What this node has applied of the meta group. Thread-safe; each call sees one consistent version.
public interface Directory {
    @Nullable
    StreamRef stream(String name);

    @Nullable
    StreamRef stream(long id);

    /// Whether the creation of a stream has begun and will be completed, even if its request has timed out.
    default boolean isBeingCreated(String stream) {
        return false;
    }

    /// The stream that captures this subject, or null.
    @Nullable
    StreamRef streamFor(String subject);

    /// Whether the stream was made with memory storage: what it holds need not outlive a power cut.
    boolean isInMemory(StreamRef stream);

    /// What the stream's settings allow publishers to ask for.
    default StreamFeatures featuresOf(StreamRef stream) {
        return StreamFeatures.NONE;
    }

    /// Streams with a subject that matches or overlaps the pattern, by name.
    Collection<StreamRef> streamsFor(String pattern);

    /// All streams, ascending by name.
    Collection<StreamRef> streams();

    /// The stream, what it mirrors and what mirrors that, ascending by name; empty where there is no mirror.
    default List<String> alternates(String stream) {
        return List.of();
    }

    /// By external or internal name.
    @Nullable
    StationRef station(String name);

    /// All stations, ascending by name.
    Collection<StationRef> stations();

    /// Streams that are no stations, each told as a station of one partition; ascending by name.
    ///
    /// @param after name behind which they begin
    List<StationRef> plainStreams(String after, int limit);

    /// One of them.
    @Nullable
    StationRef plainStream(String name);

    @Nullable
    UserRef user(String name);

    Collection<UserRef> users();

    /// The schema in force of that name, null unless a station has it; also for a moment after it was attached.
    @Nullable
    ActiveSchema schema(String name);

    /// The schema that brokers hold the stream's messages against, null where they do not. Asked for each message.
    @Nullable
    ActiveSchema enforced(StreamRef stream);

    /// Which versions of schemas the station has had in force, the oldest first.
    default List<SchemaTerm> schemaTerms(StationRef station) {
        return List.of();
    }

    /// Whether a move of the stream has begun and not ended.
    default boolean isMoving(long streamId) {
        return false;
    }

    /// The number of replicas that a stream has once its move has ended; `current` if it is not moving.
    default int plannedReplicas(long streamId, int current) {
        return current;
    }

    /// Raft index of the last applied change.
    long version();

    /// The streams of this account that a stream mirrors or has as sources.
    default List<String> origins(StreamRef stream) {
        return List.of();
    }
}
