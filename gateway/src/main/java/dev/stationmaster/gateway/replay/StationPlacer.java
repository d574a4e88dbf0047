package dev.stationmaster.gateway.replay;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.message.StreamSubjects;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.gateway.sdk.TopicPlacement;
import dev.stationmaster.gateway.station.StationAdmin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/// Chooses the partition and subject of replayed messages in a station or NATS stream, and validates their schema.
/// Caches what it looks up: use one for each step. Not thread-safe.
final class StationPlacer {
    private static final String BEFORE_KEY = ".final.";

    private final StationAdmin admin;
    private final BiConsumer<StationsReply.Station, byte[]> schemaCheck;
    private final Rights rights;
    private final Map<String, Optional<StationsReply.Station>> stations = new HashMap<>();
    private final Map<String, StreamSubjects> subjects = new HashMap<>();

    StationPlacer(StationAdmin admin, BiConsumer<StationsReply.Station, byte[]> schemaCheck, Rights rights) {
        this.admin = admin;
        this.schemaCheck = schemaCheck;
        this.rights = rights;
    }

    Optional<StationsReply.Station> find(String name) {
        return stations.computeIfAbsent(name, admin::find);
    }

    StationsReply.Station get(String name) {
        return find(name).orElseThrow(() -> Refusal.unknownStation(name));
    }

    /// @param topicKey `""` to keep the message's topic, if it has one
    /// @param subject for a NATS stream; `""` for the message's own
    /// @throws Refusal `INVALID` if the station cannot take it
    Placement place(Item item, StationsReply.Station to, String topicKey, String subject) {
        if (StationsReply.isStream(to.name())) {
            return new Placement(
                    to.partitions().getFirst().stream(), subjectInStream(item, to, subject), item.headers(), 0);
        }
        schemaCheck.accept(to, item.payload());
        String ownKey = topicKeyOf(item);
        String key = topicKey.isEmpty() && !ownKey.isEmpty() && !item.station().equals(to.name())
                ? TopicPlacement.keyAfterMove(item.headers(), item.station(), to.name())
                : topicKey;
        int partition = partitionOf(item, to, key);
        String base = Name.ofStation(to.name()).subject(partition);
        String stream = Placement.streamOf(to, partition);
        if (key.isEmpty() && ownKey.isEmpty()) {
            return new Placement(stream, base, item.headers(), 0);
        }
        TopicPlacement topic =
                TopicPlacement.of(base, item.headers(), key.isEmpty() ? ownKey : key, to.retentionType());
        boolean isUnchanged = key.isEmpty() && !topic.subject().equals(base);
        return new Placement(stream, topic.subject(), isUnchanged ? item.headers() : topic.headers(), 0);
    }

    private static String topicKeyOf(Item item) {
        int dot = item.subject().indexOf('.');
        return !StationsReply.isStream(item.station()) && item.subject().startsWith(BEFORE_KEY, dot)
                ? TopicKeys.fromTokens(item.subject().substring(dot + BEFORE_KEY.length()))
                : "";
    }

    /// A message keeps its partition if the stations have equally many. Otherwise its key decides, and without one
    /// the messages of a partition stay together.
    private int partitionOf(Item item, StationsReply.Station to, String newKey) {
        List<Integer> partitions = to.partitions().stream()
                .map(StationsReply.Partition::partition)
                .sorted()
                .toList();
        boolean isAlike = item.sequence() != 0
                && find(item.station())
                        .filter(from -> from.partitions().size() == partitions.size())
                        .isPresent();
        String key = newKey.isEmpty() && !isAlike ? TopicKeys.unescape(item.header(TopicPlacement.KEY)) : newKey;
        return key.isEmpty()
                ? partitions.get(Math.max(0, item.partition() - 1) % partitions.size())
                : new PartitionChoice.Key(key).of(partitions, new AtomicInteger());
    }

    private String subjectInStream(Item item, StationsReply.Station stream, String requested) {
        StreamSubjects stored = subjects.computeIfAbsent(
                stream.name(),
                name -> new StreamSubjects(name.substring(StationsReply.STREAM.length()), admin.subjects(stream)));
        return stored.resolve(
                requested.isEmpty() && stored.captures(item.subject()) ? item.subject() : requested, rights);
    }
}
