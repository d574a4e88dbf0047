package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.RemovalCause;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A station on a fake clock. Tests set the state of its groups, and each [#poll] passes that
/// through the gateway's derivation and trends.
final class SimulatedStation {
    static final String NAME = "orders";

    private final int partitions;
    private final String name;
    private StationsReply.Station facts;

    SimulatedStation() {
        this(3);
    }

    SimulatedStation(int partitions) {
        this(partitions, NAME);
    }

    SimulatedStation(int partitions, String name) {
        this.name = name;
        this.partitions = partitions;
        facts = facts("ack_based", 0);
    }

    private StationsReply.Station facts(String retentionType, long retentionValue) {
        return new StationsReply.Station(
                name,
                name,
                "root",
                "2026-01-01T00:00:00Z",
                retentionType,
                retentionValue,
                "file",
                1,
                0,
                true,
                true,
                "",
                "",
                false,
                IntStream.rangeClosed(1, partitions)
                        .mapToObj(p -> new StationsReply.Partition(p, "orders$" + p, "1", "g" + p))
                        .toList(),
                List.of());
    }

    /// Partitions that do not respond.
    final Set<Integer> silent = new HashSet<>();

    /// Messages of 100 bytes that each partition stores in a poll.
    long storedPerPoll = 10;

    /// The age of each partition's newest message.
    long newestAgeMillis;

    private final Map<String, Group> groups = new TreeMap<>();
    final Trends trends = new Trends();
    private Picture picture = Picture.NONE;
    private long nowMillis = 1_800_000_000_000L;
    private long polls;
    private long lastSequence;

    /// The state of a group that the next poll reports.
    static final class Group {
        boolean isDelaying;
        GroupStats.Excused excused;
        final long[] undelivered;
        final List<GroupStats.ReaderAcks> acks = new ArrayList<>();
        final List<String> connected = new ArrayList<>();
        /// On each partition, as is `redelivered`.
        long unacknowledged;

        long redelivered;
        long maxAckPending = -1;
        long ageMillis;
        Instant connectedAt = Instant.EPOCH;
        long silenceMillis;
        long pausedMillis;
        boolean isAcking = true;

        /// The `ledger` of each partition as a node reports it; absent for none.
        final Map<Integer, String> ledgers = new HashMap<>();

        Group(int partitions) {
            undelivered = new long[partitions];
        }

        /// Adds a connected member.
        Group member(String name, double ackMillis) {
            connected.add(name);
            acks.add(new GroupStats.ReaderAcks("connection of " + name, "", ackMillis, 0));
            return this;
        }

        /// Sets the ledger of a partition with 10 acknowledged, 3 waiting, 2 in flight and 1 dead-lettered.
        void removed(int partition, long sinceTs, RemovalCause cause, long count, long lastRemovedTs) {
            ledgers.put(
                    partition, """
                    {"sinceTs":%d,"sinceCreation":%b,"offered":%d,"acknowledged":10,"waiting":3,"inFlight":2,
                     "deadLettered":1,"removed":{"%s":%d},"lastRemovedTs":%d}
                    """.formatted(sinceTs, sinceTs == 1, 16 + count, cause.word(), count, lastRemovedTs));
        }

        /// Spreads the messages over the partitions.
        Group backlog(long messages, long oldestMillis) {
            for (int i = 0; i < undelivered.length; i++) {
                undelivered[i] = (messages + i) / undelivered.length;
            }
            ageMillis = oldestMillis;
            return this;
        }
    }

    Group group(String name) {
        return groups.computeIfAbsent(name, _ -> new Group(partitions));
    }

    void retention(String type, long value) {
        facts = facts(type, value);
    }

    long nowMillis() {
        return nowMillis;
    }

    Picture poll() {
        return poll(1000);
    }

    Picture poll(long afterMillis) {
        nowMillis += afterMillis;
        polls++;
        lastSequence += storedPerPoll;
        Map<String, GroupStats.Stream> streams = new HashMap<>();
        List<String> missing = new ArrayList<>();
        for (StationsReply.Partition partition : facts.partitionList()) {
            if (silent.contains(partition.partition())) {
                missing.add(partition.group());
            } else {
                List<GroupStats.Consumer> consumers = new ArrayList<>();
                groups.forEach((name, group) -> consumers.add(consumer(name, group, partition.partition())));
                long last = lastSequence;
                streams.put(
                        partition.stream(),
                        new GroupStats.Stream(
                                partition.stream(),
                                last,
                                100 * last,
                                1,
                                last,
                                last,
                                last,
                                consumers,
                                0,
                                nowMillis - newestAgeMillis));
            }
        }
        Sample sample = new Sample(
                nowMillis * 1_000_000,
                nowMillis,
                Optional.empty(),
                Optional.of(List.of(facts)),
                streams,
                Map.of(),
                missing);
        picture = new Derivation(sample, polls == 1 ? null : picture.sample()).picture(picture);
        trends.take(picture);
        return picture;
    }

    GroupStatus status(String name) {
        GroupFigures figures = picture.station(NAME).orElseThrow().groups().stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow();
        List<Client> clients = group(name).connected.stream()
                .map(member -> client(member, group(name).connectedAt))
                .toList();
        return trends.status(NAME, figures, new ConnectedMembers(clients), nowMillis);
    }

    private GroupStats.Consumer consumer(String name, Group group, int partition) {
        long undelivered = group.undelivered[partition - 1];
        long acked = group.isAcking ? 10 * polls : 0;
        long oldest = undelivered + group.unacknowledged == 0 ? 0 : nowMillis - group.ageMillis;
        long lastSeen = nowMillis - group.silenceMillis;
        return new GroupStats.Consumer(
                name,
                undelivered,
                group.unacknowledged,
                group.redelivered,
                0,
                0,
                0,
                acked,
                acked,
                Json.mapper().getNodeFactory().numberNode(oldest),
                3,
                group.maxAckPending,
                30_000,
                lastSeen,
                group.pausedMillis,
                0,
                lastSeen,
                List.copyOf(group.acks),
                null,
                null,
                null,
                null,
                0,
                group.ledgers.containsKey(partition)
                        ? Json.mapper().readValue(group.ledgers.get(partition), GroupStats.Ledger.class)
                        : null,
                group.isDelaying,
                null,
                group.excused);
    }

    private static Client client(String name, Instant connectedAt) {
        return new Client(
                NAME,
                name,
                ClientType.APPLICATION,
                "connection of " + name,
                name,
                "go",
                4,
                1,
                true,
                List.of(),
                connectedAt,
                connectedAt);
    }
}
