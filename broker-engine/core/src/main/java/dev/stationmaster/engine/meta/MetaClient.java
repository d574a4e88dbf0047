package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.stream.StreamConfig;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Changes of names: each drives its procedure over the meta group and the data groups to the end
/// (architecture.md#raft-groups).
/// While a group elects a leader, changes of streams wait up to 4.5 s and those of stations up to 15 s. Thread-safe.
/// Futures complete in that time, never exceptionally, on a thread that must not be blocked.
public interface MetaClient {
    /// Creates a plain stream; an equal existing one is a success.
    CompletableFuture<Result<StreamRef>> createStream(StreamConfig config);

    /// Creates a plain stream that takes nothing yet: its messages come out of an archive, then its settings. An
    /// existing one is refused.
    default CompletableFuture<Result<StreamRef>> restoreStream(StreamConfig config) {
        return CompletableFuture.completedFuture(new Result.Failed<>(
                JetStreamErrors.RESTORE_FAILED.with("err", "this server does not support stream restore")));
    }

    /// Replaces subjects (overlap is checked) and the settings in effect. The number of replicas is
    /// changed by [StreamMoves] only.
    CompletableFuture<Result<StreamRef>> updateStream(StreamConfig config);

    CompletableFuture<Result<StreamRef>> deleteStream(String name);

    /// Creates a station with one stream for each partition; `partitions` are the streams' configurations, in order.
    /// Of several that make the same one at once, one succeeds; the others hear that the name is in use.
    CompletableFuture<Result<StationRef>> createStation(
            String name, StationRef.Settings settings, List<StreamConfig> partitions, String createdBy);

    /// As [#createStation], but a station with one replica goes to this node if that accepts streams.
    ///
    /// @param node 0 for any
    default CompletableFuture<Result<StationRef>> createStationOn(
            int node, String name, StationRef.Settings settings, List<StreamConfig> partitions, String createdBy) {
        return createStation(name, settings, partitions, createdBy);
    }

    /// Creates a station from a backup. Its partitions are sealed until they are loaded. An existing one is refused.
    default CompletableFuture<Result<StationRef>> restoreStation(
            String name, StationRef.Settings settings, StreamConfig template, String createdBy, long createdNanos) {
        return restoreUnsupported();
    }

    /// Replaces the schema history of a restored station. Does nothing below feature level 3.
    default CompletableFuture<Result<StationRef>> restoreSchemaTerms(StationRef station, List<SchemaTerm> terms) {
        return restoreUnsupported();
    }

    private static CompletableFuture<Result<StationRef>> restoreUnsupported() {
        return CompletableFuture.completedFuture(new Result.Failed<>(
                JetStreamErrors.RESTORE_FAILED.with("err", "this server does not support station restore")));
    }

    /// Changes dead-letter switches and station, or the schema.
    CompletableFuture<Result<StationRef>> updateStation(String name, StationRef.Change change);

    /// The same with what the streams have to follow: [StationRef.Change#keeping()]. Once it is begun, a partition that
    /// is out of reach follows as soon as it can.
    ///
    /// @param partition a stream's configuration with the change
    CompletableFuture<Result<StationRef>> updateStation(String name, StationRef.Change change, StreamConfig partition);

    CompletableFuture<Result<StationRef>> deleteStation(String name);

    /// Replaces the copy of the users, if `version` is higher than the one applied.
    CompletableFuture<Result<Long>> putUsers(long version, Collection<UserRef> users);

    /// Changes the copy of the users, if it is the one that the delta was computed for.
    CompletableFuture<Result<Long>> changeUsers(UserDelta delta);

    /// Replaces the copy of a schema, if a station has it and the one applied is not newer.
    CompletableFuture<Result<SchemaRef>> putSchema(SchemaRef schema);

    /// The outcome of a change.
    sealed interface Result<T> {
        record Done<T>(T value) implements Result<T> {}

        record Failed<T>(JetStreamError error) implements Result<T> {}
    }
}
