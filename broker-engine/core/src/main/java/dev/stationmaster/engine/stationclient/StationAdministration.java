package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.auth.Right;
import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.station.StationNames;
import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.engine.stationapi.StationOperations;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Creates, inspects and deletes stations and groups with one client's rights: write for a station, read for its
/// groups. Futures complete on the client's executor and fail with a [StationException]. Calls run concurrently, each
/// on a virtual thread, so a client should wait for one before it makes the next.
public final class StationAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(StationAdministration.class);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration RESET_TIMEOUT = Duration.ofSeconds(15);

    private final StationBackend backend;
    private final StationOperations operations;
    private final ClientIdentity identity;
    private final TopicRights topics;
    private final boolean readsByTopic;
    private final Executor executor;

    /// @param readsByTopic whether the right to read some of a station's topics suffices for its groups
    StationAdministration(
            StationBackend backend,
            ClientIdentity identity,
            TopicRights topics,
            boolean readsByTopic,
            Executor executor) {
        this.backend = backend;
        this.operations = backend.operations();
        this.identity = identity;
        this.topics = topics;
        this.readsByTopic = readsByTopic;
        this.executor = executor;
    }

    /// Why this cannot be the name of a station or a group; `""` if it can.
    ///
    /// @param kind `Station` or `Group`
    public static String nameProblem(String kind, String name) {
        return StationNames.problem(kind, name);
    }

    /// Creates a station unless it exists; an existing one keeps its settings.
    ///
    /// @return whether this call created it
    public CompletableFuture<Boolean> declareStation(String name, StationSpec spec) {
        return call(() -> {
            requireName("Station", name);
            if (backend.station(name) != null) {
                return false;
            }
            requireWrite(name);
            return create(name, spec, identity);
        });
    }

    /// Creates [TopicAddress#DEFAULT_STATION] unless it exists. Either right on one of its topics suffices.
    public CompletableFuture<Boolean> declareTopicStation() {
        String name = TopicAddress.DEFAULT_STATION;
        return call(() -> {
            if (!topics.mayReadSomeIn(name) && !topics.mayWriteSomeIn(name)) {
                requireWrite(name);
            }
            return backend.station(name) == null && create(name, StationSpec.TOPICS, identity);
        });
    }

    private boolean create(String name, StationSpec spec, ClientIdentity creator) {
        StationRef.Settings settings = spec.settings(backend.replicasMax(), operations::defaultSettings);
        int node = spec.kind() == StationSpec.Kind.TEMPORARY_QUEUE ? backend.node() : 0;
        return operations.createStation(
                name, settings, StationPlan.streams(name, settings, spec.ageMax(), spec.messagesMax()), creator, node);
    }

    /// @return false if it did not exist
    public CompletableFuture<Boolean> deleteStation(String name) {
        return call(() -> {
            requireWrite(name);
            StationRef station = backend.station(name);
            if (station != null) {
                operations.deleteStation(station, identity);
            }
            return station != null;
        });
    }

    /// @return how many messages were removed
    public CompletableFuture<Long> purgeStation(String name) {
        return call(() -> {
            requireWrite(name);
            return operations.purge(existing(name), identity);
        });
    }

    /// Creates a group, or applies what [GroupSpec] changes of an existing one. It writes to the log either way.
    public CompletableFuture<Void> declareGroup(String stationName, GroupSpec spec) {
        return putGroup(stationName, spec, true);
    }

    /// As [#declareGroup], but an existing group keeps its filters and metadata.
    public CompletableFuture<Void> createGroup(String stationName, GroupSpec spec) {
        return putGroup(stationName, spec, false);
    }

    private CompletableFuture<Void> putGroup(String stationName, GroupSpec spec, boolean changesExisting) {
        return run(() -> {
            requireName("Group", spec.name());
            StationRef station = readable(stationName);
            if (Station.isAckBased(station) && !spec.filters().isEmpty()) {
                throw new StationException(
                        Kind.INVALID, "station " + stationName + " is ack-based, so its groups cannot have filters");
            }
            String created = "Created consumer group " + spec.name() + " on station " + stationName;
            operations.putGroup(
                    station,
                    spec.name(),
                    spec.ackWait().toMillis(),
                    spec.startsAtEnd(),
                    (draft, partition) -> {
                        if (changesExisting || draft.maxWaiting == 0) {
                            spec.applyTo(draft, partition, identity.lang());
                        }
                    },
                    () -> operations.audit(identity, "group-create", station, created));
        });
    }

    /// Changes how often a group delivers a message.
    ///
    /// @param deliveriesMax -1 for no limit
    public CompletableFuture<Void> setDeliveryLimit(String stationName, String group, int deliveriesMax) {
        return run(() -> operations.putGroup(
                readable(stationName), group, 0, false, (draft, _) -> draft.maxDeliver = deliveriesMax, () -> {}));
    }

    /// Empty if the group does not exist. Either right on the station suffices.
    public CompletableFuture<Optional<GroupInfo>> describeGroup(String stationName, String group) {
        return call(() -> {
            requireName("Group", group);
            StationRef station =
                    backend.access().mayPublish(identity, stationName) ? existing(stationName) : readable(stationName);
            return operations
                    .findGroup(station, group)
                    .map(state -> new GroupInfo(
                            state.undelivered(),
                            state.unacknowledged(),
                            state.config().maxDeliver(),
                            state.waitingPulls(),
                            state.returned(),
                            state.config().queuePolicy().isPresent(),
                            state.config().metadata().containsKey(ConsumerConfig.TRANSIENT)));
        });
    }

    /// See [StationOperations#isConsumedWithin].
    public CompletableFuture<Boolean> isConsumedWithin(String stationName, String group, Duration time) {
        return call(() -> operations.isConsumedWithin(readable(stationName), group, time));
    }

    /// Does nothing if the group or its station does not exist.
    public CompletableFuture<Void> deleteGroup(String stationName, String group) {
        return run(() -> {
            requireName("Group", group);
            if (backend.station(stationName) != null) {
                StationRef station = readable(stationName);
                operations.deleteGroup(station, group);
                operations.audit(
                        identity,
                        "group-remove",
                        station,
                        "Deleted consumer group " + group + " on station " + stationName);
            }
        });
    }

    /// Moves a group behind the station's last message.
    ///
    /// @return how many messages it skipped
    public CompletableFuture<Long> skipToEnd(String stationName, String group) {
        return call(() -> {
            requireName("Group", group);
            StationRef station = readable(stationName);
            byte[] request = JSON.writeValueAsBytes(
                    new ConsumerReset(PartitionNames.internal(group), ConsumerReset.To.END, 0, null, false));
            long skipped = 0;
            for (StreamRef partition : station.partitions()) {
                ConsumerReset.Reply reply = backend.inquiries()
                        .askAgain(partition.group(), ConsumerReset.SUBJECTS + partition.name(), request, RESET_TIMEOUT)
                        .thenApply(response -> JSON.readValue(response, ConsumerReset.Reply.class))
                        .exceptionally(_ -> ConsumerReset.Reply.without(ConsumerResult.INVALID))
                        .join();
                if (reply.result() != ConsumerResult.DONE) {
                    throw new StationException(
                            Kind.UNAVAILABLE, "failed to reset group " + group + " on " + partition.name());
                }
                skipped += reply.skipped();
            }
            operations.audit(
                    identity,
                    "group-reset",
                    station,
                    "Moved consumer group " + group + " to the end of " + stationName);
            return skipped;
        });
    }

    StationRef readable(String name) {
        if (!(readsByTopic ? topics.mayReadSomeIn(name) : backend.access().mayRead(identity, name))) {
            throw new StationException(Kind.NOT_ALLOWED, backend.access().refusal(identity, Right.READ, name));
        }
        return existing(name);
    }

    private StationRef existing(String name) {
        StationRef station = backend.station(name);
        if (station == null) {
            throw StationException.unknownStation(name);
        }
        return station;
    }

    private void requireWrite(String name) {
        if (!backend.access().mayWrite(identity, name)) {
            throw new StationException(Kind.NOT_ALLOWED, backend.access().refusal(identity, Right.WRITE, name));
        }
    }

    static void requireName(String kind, String name) {
        String problem = nameProblem(kind, name);
        if (!problem.isEmpty()) {
            throw new StationException(Kind.INVALID, problem);
        }
    }

    private CompletableFuture<Void> run(Runnable operation) {
        return call(() -> {
                    operation.run();
                    return true;
                })
                .thenRun(() -> {});
    }

    /// Runs what may block.
    <T> CompletableFuture<T> call(Supplier<T> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().name("station-client").start(() -> {
            try {
                T value = operation.get();
                executor.execute(() -> result.complete(value));
            } catch (RuntimeException e) {
                StationException failure = translate(e);
                executor.execute(() -> result.completeExceptionally(failure));
            }
        });
        return result;
    }

    private static StationException translate(RuntimeException failure) {
        if (failure instanceof StationOperations.Failure refused) {
            Kind kind = switch (refused.error()) {
                case STATION_UNKNOWN -> Kind.NOT_FOUND;
                case NOT_ALLOWED -> Kind.NOT_ALLOWED;
                case UNAVAILABLE -> Kind.UNAVAILABLE;
                default -> Kind.INVALID;
            };
            return new StationException(kind, String.valueOf(refused.getMessage()));
        }
        if (!(failure instanceof StationException)) {
            LOG.error("A station request failed", failure);
        }
        return StationException.of(failure);
    }
}
