package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.DeclaredQueue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/stations/{name}`: settings, producers, partitions, groups and what went wrong.
///
/// @param missing partitions that did not answer; they have null figures
/// @param queue null unless the station is an AMQP queue
/// @param subscribers the connected MQTT clients that read without a group; null if unknown
/// @param producerLabels the names that clients wrote, by the producer names that the broker derived from them
public record StationView(
        Settings settings,
        List<Producer> producers,
        List<Partition> partitions,
        List<Group> groups,
        @Nullable Long deadLetters,
        List<Cause> deadLetterCauses,
        History history,
        long ageMillis,
        List<String> missing,
        @Nullable DeclaredQueue queue,
        @Nullable List<LiveSubscriber> subscribers,
        Map<String, String> producerLabels) {
    /// @param name the client ID; `""` for all those without one
    /// @param perSecond null if unknown
    public record LiveSubscriber(
            String name, int connections, @Nullable Double perSecond) {}

    /// @param retention in words
    /// @param dlsStation station that dead letters are copied to, `""` for none
    /// @param recording when deliveries are recorded: `always`, `watched` or `off`; null if unknown
    public record Settings(
            String name,
            String retentionType,
            long retentionValue,
            String retention,
            String storage,
            int replicas,
            int partitions,
            long idempotencyWindowMillis,
            boolean dlsPoison,
            boolean dlsSchemaverse,
            String dlsStation,
            String schema,
            String sync,
            String createdBy,
            long createdAtMillis,
            List<String> tags,
            @Nullable String recording) {
        public Settings(
                String name,
                String retentionType,
                long retentionValue,
                String retention,
                String storage,
                int replicas,
                int partitions,
                long idempotencyWindowMillis,
                boolean dlsPoison,
                boolean dlsSchemaverse,
                String dlsStation,
                String schema,
                String sync,
                String createdBy,
                long createdAtMillis,
                List<String> tags) {
            this(
                    name,
                    retentionType,
                    retentionValue,
                    retention,
                    storage,
                    replicas,
                    partitions,
                    idempotencyWindowMillis,
                    dlsPoison,
                    dlsSchemaverse,
                    dlsStation,
                    schema,
                    sync,
                    createdBy,
                    createdAtMillis,
                    tags,
                    null);
        }
    }

    /// All connections of one producer name.
    ///
    /// @param perSecond messages stored; null when it is not known
    /// @param partitions the same by partition, without those that it does not publish to
    /// @param active whether it is connected
    /// @param lastSeenMillis when it published last, or came or went
    /// @param rejectedPerSecond messages that the schema rejected, in the SDK, the gateway or the broker; null when
    ///     it is not known
    /// @param lastRejectedMillis null when the nodes know of no rejection
    public record Producer(
            String name,
            int connections,
            String lang,
            String version,
            @Nullable Double perSecond,
            Map<Integer, Double> partitions,
            boolean active,
            long lastSeenMillis,
            @Nullable Double rejectedPerSecond,
            @Nullable Long lastRejectedMillis) {

        public Producer(
                String name,
                int connections,
                String lang,
                String version,
                @Nullable Double perSecond,
                Map<Integer, Double> partitions,
                boolean active,
                long lastSeenMillis) {
            this(name, connections, lang, version, perSecond, partitions, active, lastSeenMillis, null, null);
        }
    }

    /// @param leader node that leads, 0 for none
    /// @param copies replicas that it should have; `copiesAlive` those on nodes that are up
    /// @param full whether messages are refused because too few of its disks have room
    public record Partition(
            int partition,
            int leader,
            int copies,
            int copiesAlive,
            boolean full,
            @Nullable Long firstSeq,
            @Nullable Long lastSeq,
            @Nullable Long messages,
            @Nullable Long bytes,
            @Nullable Double inPerSecond,
            List<PartitionGroup> groups) {}

    /// @param outPerSecond messages delivered; null when it is not known
    public record PartitionGroup(
            String group,
            long deliveredSeq,
            long ackFloorSeq,
            long ackPending,
            long undelivered,
            @Nullable Double outPerSecond) {}

    /// One consumer group over all partitions.
    ///
    /// @param members that are connected; null when that is not known
    /// @param lag undelivered + ack pending
    /// @param oldestUnsettledMillis stored time of the first unsettled message; null when all is settled
    /// @param trendPerSecond smoothed change of the lag, 0 if steady; null without enough complete readings
    /// @param caughtUpInMillis at that rate; null when never, or already
    /// @param guarantee `FIRST DELIVERY`, or `UNKNOWN` while nobody reads; [OrderView] tells what was observed
    /// @param protocols beside NATS that its connected members use: `mqtt`, `amqp` or `grpc`
    public record Group(
            String name,
            @Nullable Integer members,
            List<String> memberNames,
            long lag,
            long undelivered,
            long ackPending,
            long redelivered,
            @Nullable Double outPerSecond,
            @Nullable Double settledPerSecond,
            @Nullable Long oldestUnsettledMillis,
            @Nullable Double trendPerSecond,
            @Nullable Long caughtUpInMillis,
            int maxDeliver,
            long ackWaitMillis,
            @Nullable Long deadLetters,
            Diagnosis diagnosis,
            String guarantee,
            List<String> protocols) {
        public Group {
            // A gateway of an earlier release omits it.
            protocols = List.copyOf(Objects.requireNonNullElse(protocols, List.of()));
        }

        /// A group whose members all use NATS.
        public Group(
                String name,
                @Nullable Integer members,
                List<String> memberNames,
                long lag,
                long undelivered,
                long ackPending,
                long redelivered,
                @Nullable Double outPerSecond,
                @Nullable Double settledPerSecond,
                @Nullable Long oldestUnsettledMillis,
                @Nullable Double trendPerSecond,
                @Nullable Long caughtUpInMillis,
                int maxDeliver,
                long ackWaitMillis,
                @Nullable Long deadLetters,
                Diagnosis diagnosis,
                String guarantee) {
            this(
                    name,
                    members,
                    memberNames,
                    lag,
                    undelivered,
                    ackPending,
                    redelivered,
                    outPerSecond,
                    settledPerSecond,
                    oldestUnsettledMillis,
                    trendPerSecond,
                    caughtUpInMillis,
                    maxDeliver,
                    ackWaitMillis,
                    deadLetters,
                    diagnosis,
                    guarantee,
                    List.of());
        }
    }

    public record Cause(String cause, long count) {}

    /// Samples from old to new, one each `stepMillis`, ending at `endMillis`; null is a gap. `in` and `out` are
    /// messages a second.
    public record History(
            long stepMillis,
            long endMillis,
            List<@Nullable Double> in,
            List<@Nullable Double> out,
            Map<String, List<@Nullable Double>> lag) {}

    public StationView {
        producers = List.copyOf(producers);
        partitions = List.copyOf(partitions);
        groups = List.copyOf(groups);
        deadLetterCauses = List.copyOf(deadLetterCauses);
        missing = List.copyOf(missing);
        // A gateway of an earlier release omits them.
        producerLabels = producerLabels == null ? Map.of() : Map.copyOf(producerLabels);
    }

    /// Without `subscribers` and `producerLabels`.
    public StationView(
            Settings settings,
            List<Producer> producers,
            List<Partition> partitions,
            List<Group> groups,
            @Nullable Long deadLetters,
            List<Cause> deadLetterCauses,
            History history,
            long ageMillis,
            List<String> missing,
            @Nullable DeclaredQueue queue) {
        this(
                settings,
                producers,
                partitions,
                groups,
                deadLetters,
                deadLetterCauses,
                history,
                ageMillis,
                missing,
                queue,
                null,
                Map.of());
    }

    public StationView with(History other) {
        return new StationView(
                settings,
                producers,
                partitions,
                groups,
                deadLetters,
                deadLetterCauses,
                other,
                ageMillis,
                missing,
                queue,
                subscribers,
                producerLabels);
    }

    /// Without `queue`.
    public StationView(
            Settings settings,
            List<Producer> producers,
            List<Partition> partitions,
            List<Group> groups,
            @Nullable Long deadLetters,
            List<Cause> deadLetterCauses,
            History history,
            long ageMillis,
            List<String> missing) {
        this(settings, producers, partitions, groups, deadLetters, deadLetterCauses, history, ageMillis, missing, null);
    }

    public static Builder builder(Settings settings, History history) {
        return new Builder(settings, history);
    }

    public Builder toBuilder() {
        return builder(settings, history)
                .producers(producers)
                .partitions(partitions)
                .groups(groups)
                .deadLetters(deadLetters)
                .deadLetterCauses(deadLetterCauses)
                .ageMillis(ageMillis)
                .missing(missing)
                .queue(queue)
                .subscribers(subscribers)
                .producerLabels(producerLabels);
    }

    /// Builds a value of [StationView].
    public static final class Builder {
        private final Settings settings;
        private List<Producer> producers = List.of();
        private List<Partition> partitions = List.of();
        private List<Group> groups = List.of();
        private @Nullable Long deadLetters;
        private List<Cause> deadLetterCauses = List.of();
        private final History history;
        private long ageMillis;
        private List<String> missing = List.of();
        private @Nullable DeclaredQueue queue;
        private @Nullable List<LiveSubscriber> subscribers;
        private Map<String, String> producerLabels = Map.of();

        private Builder(Settings settings, History history) {
            this.settings = settings;
            this.history = history;
        }

        public Builder producers(List<Producer> value) {
            producers = value;
            return this;
        }

        public Builder partitions(List<Partition> value) {
            partitions = value;
            return this;
        }

        public Builder groups(List<Group> value) {
            groups = value;
            return this;
        }

        public Builder deadLetters(@Nullable Long value) {
            deadLetters = value;
            return this;
        }

        public Builder deadLetterCauses(List<Cause> value) {
            deadLetterCauses = value;
            return this;
        }

        public Builder ageMillis(long value) {
            ageMillis = value;
            return this;
        }

        public Builder missing(List<String> value) {
            missing = value;
            return this;
        }

        public Builder queue(@Nullable DeclaredQueue value) {
            queue = value;
            return this;
        }

        public Builder subscribers(@Nullable List<LiveSubscriber> value) {
            subscribers = value;
            return this;
        }

        public Builder producerLabels(Map<String, String> value) {
            producerLabels = value;
            return this;
        }

        public StationView build() {
            return new StationView(
                    settings,
                    producers,
                    partitions,
                    groups,
                    deadLetters,
                    deadLetterCauses,
                    history,
                    ageMillis,
                    missing,
                    queue,
                    subscribers,
                    producerLabels);
        }
    }
}
