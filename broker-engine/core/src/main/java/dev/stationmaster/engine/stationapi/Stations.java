package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.jsapi.ClientChanges;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.ActiveSchema;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.MetaClient;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.meta.SchemaRef;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.metadata.UnreadReports;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Makes, changes and removes stations, and tells connected clients of it. Waits for the meta group; called on virtual
/// threads.
final class Stations {
    /// How long it may take until this node shows a station that another client makes at the same moment. SDKs wait
    /// longer for their answer.
    private static final long SHOWN_NANOS = 10_000_000_000L;

    private static final long LOOK_MILLIS = 10;

    private final Router router;
    private final Directory directory;
    private final MetaClient meta;
    private final ClientRoster roster;
    private final ClientChanges changes;
    private final DefaultStationSettings defaults;
    private final DeletionHook deletions;

    Stations(
            Router router,
            Directory directory,
            MetaClient meta,
            ClientRoster roster,
            ClientChanges changes,
            DefaultStationSettings defaults,
            DeletionHook deletions) {
        this.router = router;
        this.directory = directory;
        this.meta = meta;
        this.roster = roster;
        this.changes = changes;
        this.defaults = defaults;
        this.deletions = deletions;
    }

    StationRef.Settings defaults() {
        return defaults.current();
    }

    ClientChanges changes() {
        return changes;
    }

    @Nullable
    StationRef find(String name) {
        return directory.station(name);
    }

    /// Creates a station, and its dead-letter station where that is missing.
    Problem create(String name, StationRef.Settings settings, String user, ClientIdentity from) {
        return create(name, settings, StationPlan.streams(name, settings), user, from, 0);
    }

    /// @param node where a station with one replica should be; 0 for any
    Problem create(
            String name,
            StationRef.Settings settings,
            List<StreamConfig> streams,
            String user,
            ClientIdentity from,
            int node) {
        String dls = settings.dlsStation();
        if (!dls.isEmpty() && find(dls) == null) {
            Problem problem = createAutomatically(dls, user, from);
            if (!problem.isNone()) {
                return problem;
            }
        }
        Result<StationRef> result =
                meta.createStationOn(node, name, settings, streams, user).join();
        return switch (result) {
            case Result.Done<StationRef> _ -> {
                changes.tellOfStation(from, "station-create", name, "Created station " + name);
                awaitShown(name);
                yield Problem.NONE;
            }
            case Result.Failed<StationRef> failed -> creationProblem(name, failed.error());
        };
    }

    private static Problem creationProblem(String name, JetStreamError error) {
        if (error.errorCode() == JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT.errorCode()) {
            return new Problem(StationError.STATION_EXISTS, "Station " + name + " already exists");
        }
        boolean replicas =
                error.errorCode() == JetStreamErrors.REPLICAS_1_NOT_SUPPORTED_IN_NON_CLUSTERED_MODE.errorCode()
                        || error.errorCode() == JetStreamErrors.CLUSTER_ERROR.errorCode();
        if (replicas) {
            return Problem.refused(
                    "station can not be created, probably since replicas count is larger than the cluster size");
        }
        return new Problem(Problem.of(error).error(), error.description() + " (" + error.errorCode() + ")");
    }

    /// Creates it with default settings when a producer or consumer names it for the first time; a race with another
    /// client is no failure.
    Problem createAutomatically(String name, String user, ClientIdentity from) {
        Problem problem = create(name, defaults(), user, from);
        if (problem.error() != StationError.STATION_EXISTS) {
            return problem;
        }
        awaitShown(name);
        return Problem.NONE;
    }

    /// The node that leads the names knows of a station first; a name is also taken before its streams are made.
    /// The next request comes to this node.
    void awaitShown(String name) {
        long end = System.nanoTime() + SHOWN_NANOS;
        try {
            while (find(name) == null && System.nanoTime() - end < 0) {
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Problem remove(String name, ClientIdentity from) {
        CompletableFuture<Problem> result = new CompletableFuture<>();
        String loss = deletions.run(name, () -> {
            result.complete(delete(name, from));
            return result.resultNow().isNone();
        });
        if (!loss.isEmpty()) {
            // Scripts for release 0.4.0 find the loss under the first action; the second makes an event.
            changes.recordLoss(from, "station-remove", name, loss);
            changes.recordLoss(from, UnreadReports.REMOVED, name, loss);
        }
        return result.resultNow();
    }

    private Problem delete(String name, ClientIdentity from) {
        return switch (await(meta.deleteStation(name))) {
            case Result.Done<StationRef> _ -> {
                roster.removeStation(name);
                changes.tell(from, "station-remove", name, "Deleted station " + name);
                yield Problem.NONE;
            }
            case Result.Failed<StationRef> failed -> Problem.of(failed.error());
        };
    }

    /// Changes settings and tells clients what concerns them.
    Problem update(StationRef before, StationRef.Change change, ClientIdentity from) {
        return switch (await(ask(before, change))) {
            case Result.Done<StationRef>(StationRef after) -> {
                tellSwitched(before, after.settings());
                tellChanged(before, after.settings(), from);
                if (after.settings().schema().isEmpty()
                        && !before.settings().schema().isEmpty()) {
                    pushSchema(before, 2, SchemaShelf.none());
                }
                yield Problem.NONE;
            }
            case Result.Failed<StationRef> failed -> Problem.of(failed.error());
        };
    }

    Problem setAckBasedRetention(StationRef station, long value) {
        StationRef.Keeping keeping = new StationRef.Keeping("ack_based", value, null);
        return switch (await(ask(station, new StationRef.Change(null, null, null, null, keeping, null, null)))) {
            case Result.Done<StationRef> _ -> Problem.NONE;
            case Result.Failed<StationRef> failed -> Problem.of(failed.error());
        };
    }

    /// Changes settings of a station that has this schema from then on. When the change names it, clients take it as it
    /// is now, also when they had it before.
    Problem attach(StationRef before, StationRef.Change change, ActiveSchema schema, ClientIdentity from) {
        return switch (await(ask(before, change.with(schema.ref())))) {
            case Result.Done<StationRef>(StationRef after) -> {
                tellSwitched(before, after.settings());
                tellChanged(before, after.settings(), from);
                if (change.schema() != null) {
                    pushSchema(before, 1, SchemaShelf.object(schema));
                }
                yield Problem.NONE;
            }
            case Result.Failed<StationRef> failed -> Problem.of(failed.error());
        };
    }

    /// Where it fails, the meta group's leader does it a moment later.
    void copy(SchemaRef schema) {
        await(meta.putSchema(schema));
    }

    private CompletableFuture<Result<StationRef>> ask(StationRef before, StationRef.Change change) {
        if (change.keeping() == null) {
            return meta.updateStation(before.name(), change);
        }
        StationRef.Settings after = change.applyTo(before.settings());
        return meta.updateStation(
                before.name(), change, StationPlan.streams(before.name(), after).getFirst());
    }

    private void tellChanged(StationRef before, StationRef.Settings after, ClientIdentity from) {
        String name = before.name();
        if (!before.settings().schema().equals(after.schema())) {
            String message = after.schema().isEmpty()
                    ? "Detached the schema from station " + name
                    : "Attached schema " + after.schema() + " to station " + name;
            changes.tellOfStation(from, "station-schema", name, message);
        } else if (!before.settings().equals(after)) {
            changes.tellOfStation(from, "station-edit", name, "Updated station " + name);
        }
    }

    private void tellSwitched(StationRef before, StationRef.Settings after) {
        if (before.settings().dlsSchemaverse() != after.dlsSchemaverse()) {
            tellClients(before.internalName(), "schemaverse_to_dls", after.dlsSchemaverse());
        }
    }

    /// @param type 1 for a schema, 2 for none any more
    private void pushSchema(StationRef station, int type, ObjectNode schema) {
        ObjectNode push = JsonNodeFactory.instance.objectNode().put("UpdateType", type);
        push.set("init", schema);
        send("$memphis_schema_updates_" + station.internalName(), push);
    }

    void tellRemoved(String internalName) {
        tellClients(internalName, "remove_station", null);
    }

    private void tellClients(String internalName, String type, @Nullable Boolean update) {
        ObjectNode push = JsonNodeFactory.instance
                .objectNode()
                .put("station_name", internalName)
                .put("type", type)
                .put("update", update);
        send("$memphis_sdk_clients_updates", push);
    }

    private void send(String subject, ObjectNode json) {
        router.deliver(subject, Message.of(subject, json.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static <T> Result<T> await(CompletableFuture<Result<T>> change) {
        return change.join();
    }
}
